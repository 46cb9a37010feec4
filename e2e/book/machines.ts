/**
 * Slow: a cluster grows. Two more machines come to the first one, and then the drills in which each of the three fails. In
 * the end, nothing is left to do.
 */
import { join } from 'node:path';
import type { Suite } from '../../runner/cli/test/suite.ts';
import { assignAddresses } from './addresses.ts';
import { oneTest, runBook, succeeds } from './book-run.ts';
import { onCluster } from './cluster.ts';
import { whileWriting } from './growing.ts';
import { longApiPauses, measuredIn } from './measured.ts';
import { addMachines } from './power-on.ts';
import { holds } from './trial.ts';

const SECOND_AND_THIRD = ['n2', 'n3'];

/** Three machines share the API's address. The step after this one interrupts the API on purpose. */
const GROWN = 'scale-holder';

export const machinesSuite: Suite = {
  name: 'machines',
  full: true,
  minutes: 130,
  about: 'a cluster grows from one machine to three, and loses each of them in turn',
  run: onCluster('machines', (state, { signal, output }) => {
    const record = join(output, 'record.json');
    return [
      () => addMachines(state, [String(SECOND_AND_THIRD.length)], [], signal),
      () =>
        whileWriting(state, () =>
          runBook(state, ['--to', GROWN, '--prove', '--destroy', ...SECOND_AND_THIRD], signal),
        ),
      () => runBook(state, ['--from', GROWN, '--prove'], signal),
      () => assignAddresses(state, ['n1', ...SECOND_AND_THIRD], signal),
      // Before the next run, which measures again when the drills are long over.
      async () => {
        const written = await succeeds(state, ['record', 'write', record], signal);
        process.stdout.write(measuredIn(record));
        return written;
      },
      () => runBook(state, [], signal),
      () => runBook(state, ['--twice'], signal),
      async () =>
        oneTest(await holds('the API never paused for long', signal, async () => longApiPauses(record))),
    ];
  }),
};
