/** The CIS benchmark on the cluster that the book has made: each control on each of its machines is a test. */

import { choose, readBenchmark } from '../../cluster/observe/cis/controls.ts';
import { type Shown, showControls } from '../../cluster/observe/cis/run.ts';
import { CHECKOUT } from '../../runner/state.ts';
import type { Counts } from '../harness/suite.ts';
import type { BookLab } from './book-lab.ts';

export async function countControls({ plan, paths }: BookLab): Promise<Counts> {
  process.stdout.write('\nthe CIS benchmark\n');
  const benchmark = readBenchmark(CHECKOUT)!;
  const shown = await showControls({ plan, paths }, benchmark, choose(benchmark, []), print);
  const failed = shown.filter(({ holds }) => !holds).length;
  return { passed: shown.length - failed, failed };
}

function print({ control, host, holds, output }: Shown): void {
  process.stdout.write(`${holds ? '✔' : '✘'} ${control.id} ${host}\n${holds ? '' : `${output}\n`}`);
}
