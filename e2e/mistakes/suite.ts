/** Slow: mistakes that readers make, each brought about on a lab machine; the chapter's own table must lead out of it. */

import { duration } from '../../base/duration.ts';
import { type BookLab, inBookLab } from '../book/book-lab.ts';
import { holds } from '../book/trial.ts';
import { type Counts, type Part, sumOf } from '../harness/suite.ts';
import { succeeded } from '../living/trials.ts';
import { MISTAKES } from './all.ts';
import { type Mistake, tryMistake } from './mistake.ts';

const say = (text: string): void => void process.stdout.write(`${text}\n`);

export const mistakesSuite: Part = {
  name: 'mistakes',
  minutes: 35,
  about: 'what readers do wrong gives a message, and the table "What can go wrong" has the fix',
  matches: filter => MISTAKES.some(isAsked(filter)),
  run: inBookLab('mistakes', (lab, { filter, signal }) => all(lab, MISTAKES.filter(isAsked(filter)), signal)),
};

/** `--only etcd`: of the chapter, or with this in the title. */
const isAsked =
  (filter = '') =>
  ({ chapter, title }: Mistake): boolean =>
    chapter.includes(filter) || title.includes(filter);

/** From chapter to chapter: mistakes are made when the lab has come to the end of one. */
async function all(lab: BookLab, chosen: Mistake[], signal: AbortSignal): Promise<Counts> {
  const counts: Counts[] = [];
  const place = ({ chapter, after = chapter }: Mistake): string => after;
  const chapters = [...new Set(chosen.map(place))];
  succeeded(await lab.begin());
  for (const [index, chapter] of chapters.entries()) {
    const begun = Date.now();
    succeeded(await lab.upTo(chapter, chapters[index - 1]));
    say(`the book up to ${chapter}: ${duration(Date.now() - begun)}`);
    for (const mistake of chosen.filter(one => place(one) === chapter)) {
      counts.push(
        await holds(`${mistake.title}: \`${mistake.row}\``, signal, () => tryMistake(lab, mistake)),
      );
      if (signal.aborted) return sumOf(...counts);
    }
  }
  return sumOf(...counts);
}
