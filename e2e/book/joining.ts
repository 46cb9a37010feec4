/**
 * Slow: power on new machine. A second and a third join a cluster while the workstation's runner is on, and a fourth and a
 * fifth while it's off, and the first machine too. After the steps that a join leaves to the reader, nothing is left to
 * do. With `--full`, all lessons run on the five, a blank machine replaces the first, and every check passes.
 */
import type { Suite } from '../harness/suite.ts';
import { joinWhileAway } from './away.ts';
import type { BookLab } from './book-lab.ts';
import { onCluster } from './in-lab.ts';
import { addMachines, joinWithRunner, replace } from './power-on.ts';
import { survives } from './survival.ts';
import { until } from './trial.ts';

/** What the cluster needs before it can install machines by itself, without the drills. */
const GROWN = 'scale-where';
const AWAY = 'away-services';
/** A join also runs steps of this chapter that come after `GROWN`, which the second run doesn't check. */
const SCALE_OUT = 'many-machines/scale-out';
/** What a join leaves to the reader, up to `GROWN`. The second run fails if it leaves more. */
const LEFT_BY_A_JOIN = [
  ['trust-backup', 'os-stick'],
  ['--from', SCALE_OUT, '--to', GROWN],
];

export const joiningSuite: Suite = {
  name: 'joining',
  scope: 'full',
  minutes: 170,
  about:
    'blank machines join by themselves, two with the runner, and two while the workstation and the first machine are off',
  run: onCluster('joining', async lab => {
    const { full } = lab.context;
    await addMachines(lab, ['data=/dev/ubdb', 'data=system']);
    await joinWithRunner(lab, ['n2', 'n3']);
    await lab.holds('the cluster survives a machine', survives);
    await lab.runBook(AWAY);
    await addMachines(lab, ['2']);
    await joinWhileAway(lab, ['n4', 'n5'], 'n1');
    await becomesWell(lab);
    for (const words of full ? [['--to', GROWN]] : LEFT_BY_A_JOIN) await lab.runBook(...words);
    await lab.runBook('--twice', '--to', GROWN);
    await lab.runBook(AWAY, '--twice');
    if (full) {
      await replace(lab, 'n1');
      await becomesWell(lab);
    }
    await lab.succeeds(full ? ['check'] : ['check', SCALE_OUT]);
  }),
};

/** After a machine's start, Ceph can warn of slow heartbeats for 15 minutes. The book's checks don't wait that long. */
function becomesWell(lab: BookLab): Promise<void> {
  console.log('\nwaiting until kfs health finds no problem');
  return lab.holds(
    'the cluster is well again',
    async () => void (await until(() => lab.kfs('health'), lab.signal)),
  );
}
