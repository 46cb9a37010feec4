/** Slow: what months and years do to a cluster that was built by the book. */
import { compileBook } from '../../runner/book/compile.ts';
import { CHECKOUT } from '../../runner/state.ts';
import type { BookLab } from '../book/book-lab.ts';
import { inLab } from '../book/in-lab.ts';
import type { Suite } from '../harness/suite.ts';
import { startAfterMonth } from './month.ts';
import { renew } from './renewal.ts';
import { leaveAlone } from './years.ts';

/** The first chapter that brings certificates to the machine. */
const FIRST = 'one-machine/etcd';
/** Up to there the book is run: by then, everything that has a certificate of `kfs pki` is there. */
const END = 'one-machine/node';

export const agedSuite: Suite = {
  name: 'aged',
  scope: 'full',
  minutes: 50,
  about: 'renewed certificates reach every service, and a cluster works a month later, and three years later',
  run: inLab('aged', tryAll),
};

async function tryAll(lab: BookLab): Promise<void> {
  const { chapters } = await compileBook(CHECKOUT);
  const slugs = chapters.map(({ slug }) => slug);
  const done = slugs.slice(slugs.indexOf(FIRST), slugs.indexOf(END) + 1);
  await lab.upTo(END);
  await lab.each({
    'renewed certificates reach every running program': () => renew(lab, done),
    'a lab that was saved a month ago starts again': () => startAfterMonth(lab, done),
    'a cluster that nobody touches for three years serves its sites and takes a backup': leaveAlone,
  });
}
