/** Slow: mistakes that readers make, each brought about on a lab machine; the chapter's own table must lead out of it. */

import { duration } from '../../base/duration.ts';
import type { BookLab } from '../book/book-lab.ts';
import { inLab } from '../book/in-lab.ts';
import { goOn } from '../book/trial.ts';
import type { Part } from '../harness/suite.ts';
import { MISTAKES } from './all.ts';
import { type Mistake, tryMistake } from './mistake.ts';

export const mistakesSuite: Part = {
  name: 'mistakes',
  minutes: 35,
  about: 'what readers do wrong gives a message, and the table "What can go wrong" has the fix',
  matches: filter => MISTAKES.some(isAsked(filter)),
  run: inLab('mistakes', lab => all(lab, MISTAKES.filter(isAsked(lab.context.filter)))),
};

/** `--only etcd`: of the chapter, or with this in the title. */
const isAsked =
  (filter = '') =>
  ({ chapter, title }: Mistake): boolean =>
    chapter.includes(filter) || title.includes(filter);

/** From chapter to chapter: mistakes are made when the lab has come to the end of one. */
async function all(lab: BookLab, chosen: Mistake[]): Promise<void> {
  let last: string | undefined;
  for (const [place, mistakes] of Map.groupBy(chosen, ({ chapter, after = chapter }) => after)) {
    const begun = Date.now();
    await lab.upTo(place, last);
    last = place;
    console.log(`the book up to ${place}: ${duration(Date.now() - begun)}`);
    for (const mistake of mistakes) {
      await lab.holds(`${mistake.title}: \`${mistake.row}\``, () => tryMistake(lab, mistake)).catch(goOn);
      if (lab.signal.aborted) return;
    }
  }
}
