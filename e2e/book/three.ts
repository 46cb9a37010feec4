/** Slow: a cluster of three, with the drills in which each machine fails. In the end, nothing is left to do. */
import { join } from 'node:path';
import { type Counts, NOTHING, type Suite } from '../harness/suite.ts';
import { inLab } from './book-lab.ts';
import { oneTest, runBook, succeeds, untilFailure } from './book-run.ts';
import { inFreshLab } from './fresh-lab.ts';
import { longApiPauses, measuredIn } from './measured.ts';
import { countStrayPackets, strayPackets } from './outside.ts';
import { addMachines } from './power-on.ts';
import { holds } from './trial.ts';

const SECOND_AND_THIRD = ['n2', 'n3'];

export const threeSuite: Suite = {
  name: 'three',
  scope: 'full',
  minutes: 160,
  about: 'the whole book from empty disks, with three machines in the plan from the first page on',
  run: inLab(context =>
    inFreshLab('three', context, state => {
      const { signal, output } = context;
      const record = join(output, 'record.json');
      return untilFailure([
        // The drill with the router must outlast a lease.
        () => addMachines(state, [String(SECOND_AND_THIRD.length)], ['--lease', '2'], signal),
        () => countStrayPackets(state, signal).then(() => NOTHING),
        () => runBook(state, ['--to', 'plan'], signal),
        () =>
          runBook(
            state,
            [
              '--from',
              'plan-show',
              '--fresh',
              '--no-save',
              '--prove',
              '--destroy',
              'n1',
              ...SECOND_AND_THIRD,
            ],
            signal,
          ),
        () => writeRecord(state, record, signal),
        () => runBook(state, ['--twice', '--no-save'], signal),
        () => apiWasThere(record, signal),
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

const apiWasThere = async (record: string, signal: AbortSignal): Promise<Counts> =>
  oneTest(await holds('the API never paused for long', signal, async () => longApiPauses(record)));

/** Repeating the settings for one disk must not weaken three, and nothing may have gone to the router. */
const staysSafe = (state: string, signal: AbortSignal): (() => Promise<Counts>)[] => [
  () => runBook(state, ['ceph-settings', '--force'], signal),
  () => succeeds(state, ['check', 'scale-copies'], signal),
  async () =>
    oneTest(await holds('no packet for the cluster has left it', signal, () => strayPackets(state, signal))),
];
