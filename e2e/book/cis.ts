/** The CIS benchmark on the cluster that the book has made: each control on each of its machines is a test. */
import { choose, readBenchmark } from '../../cluster/observe/cis/controls.ts';
import { type Shown, showControls } from '../../cluster/observe/cis/run.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { failure, PASSED, sumOf } from '../harness/suite.ts';
import type { BookLab } from './book-lab.ts';

export async function countControls(lab: BookLab): Promise<void> {
  process.stdout.write('\nthe CIS benchmark\n');
  const benchmark = readBenchmark(CHECKOUT)!;
  const shown = await showControls(
    { plan: lab.plan, paths: lab.paths },
    benchmark,
    choose(benchmark, []),
    print,
  );
  lab.add(
    sumOf(...shown.map(({ control, host, holds }) => (holds ? PASSED : failure(`${control.id} ${host}`)))),
  );
}

function print({ control, host, holds, output }: Shown): void {
  process.stdout.write(`${holds ? '✔' : '✘'} ${control.id} ${host}\n${holds ? '' : `${output}\n`}`);
}
