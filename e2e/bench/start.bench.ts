/** How soon `kfs` answers, beside a Node that does nothing. The book's pages are built before it is measured. */
import { join } from 'node:path';
import { execa } from 'execa';
import { CHECKOUT } from '../../runner/state.ts';
import { BookRunner } from '../support/runner.ts';
import { alternately, median, print, printLoad, timed } from './support/figures.ts';

// It builds the pages.
await using runner = await BookRunner.start();
await runner.down();

/** Exit status 1 says that something isn't done, and is no failure here. */
const kfs = (word: string) =>
  timed(async () => {
    const result = await execa(join(CHECKOUT, 'kfs'), [word, '--state', runner.state], { reject: false });
    if (result.failed && result.exitCode !== 1) throw result;
  });

const times = await alternately(
  {
    start: () => timed(() => runner.up()).finally(() => runner.down()),
    help: () => kfs('--help'),
    status: () => kfs('status'),
    node: () => timed(() => execa(process.execPath, ['-e', '0'])),
  },
  { rounds: 9, seconds: 25 },
);
const peer = { name: '`node -e 0`', value: median(times.node) };
const name = '`kfs start` the second time, until it prints its address';
print({ name, value: median(times.start), unit: 'ms', peer, goal: { value: 5000 } });
print({ name: '`kfs --help`', value: median(times.help), unit: 'ms', peer });
print({ name: '`kfs status` of this book', value: median(times.status), unit: 'ms', peer });
printLoad();
