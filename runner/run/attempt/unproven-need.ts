/** The refusal of a step for which something must be proven first. */

import { KfsError } from '../../../base/errors.ts';
import type { Step } from '../../book/manifest.ts';
import type { ActiveRun } from '../active-run.ts';
import type { Core } from '../core.ts';

/** Of the needed steps, only those for which `counts` is true. */
export function unprovenNeed(
  core: Core,
  { step, subject }: Pick<ActiveRun, 'step' | 'subject'>,
  counts: (need: Step) => boolean,
): KfsError | undefined {
  const unproven = core.cells().unproven(step, subject);
  const [first, ...rest] = unproven.filter(need => counts(core.book.step(need.step)!));
  if (!first) return undefined;
  const status = core.cells().cell(first)?.status ?? 'todo';
  const more = rest.length > 0 ? ` (and ${rest.length} more)` : '';
  const where = first.subject === subject ? '' : ` on ${first.subject}`;
  return new KfsError('needs-unproven', `needs \`${first.step}\`${where}, which is ${status}${more}`, {
    next: `run \`${first.step}\` first, or run all steps up to this one`,
  });
}
