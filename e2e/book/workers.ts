/**
 * Slow: machines that only store data and run pods join a cluster of one. That leaves them most of the host's processors,
 * so this suite gives the times in the chapter Zero touch.
 */
import { MODELS, modelDisk } from '../../lab/models.ts';
import { suiteOf } from '../harness/parts.ts';
import type { Part } from '../harness/suite.ts';
import { usesBlockVolume } from './block-volume.ts';
import { runBook, succeeds } from './book-run.ts';
import { onCluster } from './cluster.ts';
import { figure } from './figures.ts';
import { addMachines, joinWithRunner } from './power-on.ts';
import { replace } from './replace.ts';

const WORKER = 'roles=storage+node';
const OFFICE_PC = `disk=${modelDisk(MODELS['office-pc']!, 'n2', 0)},contents=erase,data=system,console=screen`;

const joins: Part = {
  name: 'joins',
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

const pc: Part = {
  name: 'pc',
  minutes: 60,
  about:
    'the office PC joins with its one disk, over the network and with Secure Boot, and uses a block volume',
  run: onCluster(
    'pc',
    (state, { signal }) => [
      () => addMachines(state, [`${WORKER},${OFFICE_PC}`], [], signal),
      () => joinWithRunner(state, ['n2'], signal),
      () => usesBlockVolume(state, 'n2', signal),
    ],
    'one-machine/storage',
  ),
};

export const workersSuite = suiteOf(
  { name: 'workers', scope: 'full', about: 'machines without the control plane join a cluster of one' },
  [joins, pc],
);
