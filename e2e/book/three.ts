/** Slow: a cluster of three, with the drills in which each machine fails. In the end, nothing is left to do. */
import { join } from 'node:path';
import { compileBook } from '../../runner/book/compile.ts';
import type { Manifest } from '../../runner/book/manifest.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { type Counts, NOTHING, type Suite } from '../harness/suite.ts';
import { inLab } from './book-lab.ts';
import { runBook, succeeds, untilFailure } from './book-run.ts';
import { inFreshLab } from './fresh-lab.ts';
import { longApiPauses, measuredIn } from './measured.ts';
import { countStrayPackets, strayPackets } from './outside.ts';
import { addMachines } from './power-on.ts';
import { shortestWay } from './shortest-way.ts';
import { tracesWork } from './trace.ts';
import { holds } from './trial.ts';

const SECOND_AND_THIRD = ['n2', 'n3'];
const DESTROY = ['--destroy', 'n1', ...SECOND_AND_THIRD];
const SCALE_OUT = 'many-machines/scale-out';

/** Arguments of `kfs run`: for the runs that do the work, and for the one that must find nothing to do. */
interface Runs {
  first: string[][];
  again: string[];
}

const WHOLE_BOOK: Runs = {
  first: [
    ['--to', 'plan'],
    ['--from', 'plan-show', '--prove', ...DESTROY],
  ],
  again: [],
};

/** For the chapters before *Scale out*, the suite `one-machine` has the lessons, and `joining` the second run. */
function withoutLessons(manifest: Manifest): Runs {
  const ids = shortestWay(manifest, 'scale-nodes', SECOND_AND_THIRD.length + 1);
  return {
    first: [
      [...ids, ...DESTROY],
      ['--from', SCALE_OUT, '--prove', ...DESTROY],
    ],
    again: ['--from', SCALE_OUT],
  };
}

export const threeSuite: Suite = {
  name: 'three',
  scope: 'full',
  minutes: 145,
  about: 'three machines from empty disks, with their drills; with --full, all lessons before them too',
  run: inLab(context =>
    inFreshLab('three', context, async state => {
      const { signal, output, full } = context;
      const { first, again } = full ? WHOLE_BOOK : withoutLessons(await compileBook(CHECKOUT));
      const record = join(output, 'record.json');
      return untilFailure([
        // The drill with the router must outlast a lease.
        () => addMachines(state, [String(SECOND_AND_THIRD.length)], ['--lease', '2'], signal),
        () => countStrayPackets(state, signal).then(() => NOTHING),
        ...first.map(args => () => runBook(state, [...args, '--fresh', '--no-save'], signal)),
        () => writeRecord(state, record, signal),
        () => runBook(state, [...again, '--twice', '--no-save'], signal),
        () => apiWasThere(record, signal),
        () => tracesWork(state, signal),
        ...staysSafe(state, signal),
      ]);
    }),
  ),
};

async function writeRecord(state: string, record: string, signal: AbortSignal): Promise<Counts> {
  const written = await succeeds(state, ['record', 'write', record], signal);
  process.stdout.write(measuredIn(record));
  return written;
}

const apiWasThere = (record: string, signal: AbortSignal): Promise<Counts> =>
  holds('the API never paused for long', signal, async () => longApiPauses(record));

/** Repeating the settings for one disk must not weaken three, and nothing may have gone to the router. */
const staysSafe = (state: string, signal: AbortSignal): (() => Promise<Counts>)[] => [
  () => runBook(state, ['ceph-settings', '--force'], signal),
  () => succeeds(state, ['check', 'scale-copies'], signal),
  () => holds('no packet for the cluster has left it', signal, () => strayPackets(state, signal)),
];
