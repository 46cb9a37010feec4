/**
 * Slow: power on new machine. A second and a third join a cluster while the workstation's runner is on, and a fourth and a
 * fifth while it's off, and the first machine too. After the steps that a join leaves to the reader, nothing is left to
 * do. With `--full`, all lessons run on the five, a blank machine replaces the first, and every check passes.
 */
import type { Suite } from '../harness/suite.ts';
import { joinWhileAway } from './away.ts';
import { runBook, succeeds } from './book-run.ts';
import { onCluster } from './cluster.ts';
import { addMachines, joinWithRunner } from './power-on.ts';
import { replace } from './replace.ts';
import { survives } from './survival.ts';
import { becomesWell } from './well.ts';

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
  run: onCluster('joining', (state, { signal, full }) => [
    () => addMachines(state, ['data=/dev/ubdb', 'data=system'], [], signal),
    () => joinWithRunner(state, ['n2', 'n3'], signal),
    () => survives(state, signal),
    () => runBook(state, [AWAY], signal),
    () => addMachines(state, ['2'], [], signal),
    () => joinWhileAway(state, ['n4', 'n5'], 'n1', signal),
    () => becomesWell(state, signal),
    ...(full ? [['--to', GROWN]] : LEFT_BY_A_JOIN).map(args => () => runBook(state, args, signal)),
    () => runBook(state, ['--twice', '--to', GROWN], signal),
    () => runBook(state, [AWAY, '--twice'], signal),
    ...(full ? [() => replace(state, 'n1', signal), () => becomesWell(state, signal)] : []),
    () => succeeds(state, full ? ['check'] : ['check', SCALE_OUT], signal),
  ]),
};
