/**
 * Slow: power on new machine. A second and a third join a cluster while the workstation's runner is on, and a blank one
 * replaces the first. A fourth and a fifth join while the runner is off. In the end, every check passes on every machine.
 */
import type { Suite } from '../../runner/cli/test/suite.ts';
import { joinWhileAway } from './away.ts';
import { runBook, succeeds } from './book-run.ts';
import { onCluster } from './cluster.ts';
import { addMachines, joinWithRunner } from './power-on.ts';
import { replace } from './replace.ts';

/** What the cluster needs before it can install machines by itself, without the drills. */
const GROWN = ['--from', 'scale-nodes', '--to', 'scale-where'];
const AWAY = 'away-services';

export const joiningSuite: Suite = {
  name: 'joining',
  full: true,
  minutes: 110,
  about: 'blank machines join by themselves, three with the runner and two while the workstation is off',
  run: onCluster('joining', (state, { signal }) => [
    () => addMachines(state, ['2'], [], signal),
    () => joinWithRunner(state, ['n2', 'n3'], signal),
    () => runBook(state, GROWN, signal),
    () => replace(state, 'n1', signal),
    () => runBook(state, [AWAY], signal),
    () => addMachines(state, ['2'], [], signal),
    () => joinWhileAway(state, ['n4', 'n5'], signal),
    () => succeeds(state, ['check'], signal),
  ]),
};
