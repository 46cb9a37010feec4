/** Slow: what months and years do to a cluster that was built by the book. */
import { compileBook } from '../../runner/book/compile.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { type BookLab, inBookLab } from '../book/book-lab.ts';
import { holds } from '../book/trial.ts';
import { type Counts, type Suite, type SuiteContext, sumOf } from '../harness/suite.ts';
import { succeeded } from '../living/trials.ts';
import { startAfterMonth } from './month.ts';
import { renew } from './renewal.ts';
import { leaveAlone } from './years.ts';

/** The first chapter that brings certificates to the machine. */
const FIRST = 'one-machine/etcd';
/** Up to there the book is run: by then, everything that has a certificate of `kfs pki` is there. */
const END = 'one-machine/node';

const TRIALS = {
  'renewed certificates reach every running program': renew,
  'a lab that was saved a month ago starts again': startAfterMonth,
  'a cluster that nobody touches for three years serves its sites and takes a backup': leaveAlone,
};

export const agedSuite: Suite = {
  name: 'aged',
  scope: 'full',
  minutes: 50,
  about: 'renewed certificates reach every service, and a cluster works a month later, and three years later',
  run: inBookLab('aged', tryAll),
};

async function tryAll(lab: BookLab, { signal }: SuiteContext): Promise<Counts> {
  const { chapters } = await compileBook(CHECKOUT);
  const slugs = chapters.map(({ slug }) => slug);
  const done = slugs.slice(slugs.indexOf(FIRST), slugs.indexOf(END) + 1);
  succeeded(await lab.begin());
  succeeded(await lab.upTo(END));
  const counts: Counts[] = [];
  for (const [title, trial] of Object.entries(TRIALS))
    if (!signal.aborted) counts.push(await holds(title, signal, () => trial(lab, done)));
  return sumOf(...counts);
}
