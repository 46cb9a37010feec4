/** Rule `attribute`: a fence that was meant as a step but for a slip, as `sh steps="x"` or `sh on="first"`. */
import { KINDS, readFence } from '../attributes.ts';
import type { Finding } from '../finding.ts';
import type { Fence } from '../parse.ts';

/** Words in a title are no attributes. */
const QUOTED = /"[^"]*"/g;
const MEANT = /(^|\s)(on|for|needs|steps?|events?|shows?|gates?|checks?)\b/i;

export const strayFences = (fences: readonly Fence[]): Finding[] =>
  fences
    .filter(fence => fence.lang === 'sh' && MEANT.test(fence.meta.replace(QUOTED, '')))
    .filter(fence => readFence(fence) === null)
    .map(fence => ({
      place: { ...fence.place, column: fence.metaColumn },
      rule: 'attribute',
      what: "this fence has a step's attributes, but isn't a step",
      why: 'the runner would ignore it without a message',
      mend: `begin it with ${KINDS.map(kind => `${kind}="id"`).join(', ')} or check="id"`,
    }));
