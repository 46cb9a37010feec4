/**
 * Slow: machines that only store data and run pods join a cluster of one. That leaves them most of the host's processors,
 * so these suites give the times in the chapter Zero touch.
 */
import type { Suite } from '../harness/suite.ts';
import { runBook, succeeds } from './book-run.ts';
import { onCluster } from './cluster.ts';
import { figure } from './figures.ts';
import { addMachines, joinWithRunner } from './power-on.ts';
import { replace } from './replace.ts';

const WORKER = 'roles=storage+node';

export const workersSuite: Suite = {
  name: 'workers',
  scope: 'full',
  minutes: 65,
  about: 'one machine joins, then three at once; one is replaced by a blank one, and then taken out',
  run: onCluster('workers', (state, { signal, output }) => [
    () => addMachines(state, [WORKER], [], signal),
    () => joinWithRunner(state, ['n2'], signal, figure(output, 'one-joins')),
    () => addMachines(state, [WORKER, WORKER, WORKER], [], signal),
    () => joinWithRunner(state, ['n3', 'n4', 'n5'], signal, figure(output, 'three-join')),
    () => replace(state, 'n5', signal, figure(output, 'one-replaces')),
    () => succeeds(state, ['lab', 'power', 'n5', 'cut'], signal),
    () => succeeds(state, ['plan', 'remove', 'n5'], signal),
    // The next `kfs run` goes on with these steps, although no other machine can take the API's address.
    () => runBook(state, ['--from', 'scale-nodes', '--to', 'scale-move'], signal),
  ]),
};

export const pcSuite: Suite = {
  name: 'pc',
  scope: 'full',
  minutes: 60,
  about: "a PC with Secure Boot joins, from its firmware to a node with Debian's own kernel",
  run: onCluster(
    'pc',
    (state, { signal }) => [
      () =>
        addMachines(state, [`${WORKER},disk=/dev/vda,data=/dev/vdb`], ['--firmware', 'secure-boot'], signal),
      () => joinWithRunner(state, ['n2'], signal),
    ],
    'one-machine/node',
  ),
};
