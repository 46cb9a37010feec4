/**
 * Slow: machines that only store data and run pods join a cluster of one. That leaves them most of the host's processors,
 * so this suite gives the times in the chapter Zero touch.
 */
import { MODELS, modelDisk } from '../../lab/models.ts';
import { suiteOf } from '../harness/parts.ts';
import type { Part } from '../harness/suite.ts';
import { usesBlockVolume } from './block-volume.ts';
import { figure } from './figures.ts';
import { onCluster } from './in-lab.ts';
import { addMachines, joinWithRunner, replace } from './power-on.ts';

const WORKER = 'roles=storage+node';
const OFFICE_PC = `disk=${modelDisk(MODELS['office-pc']!, 'n2', 0)},contents=erase,data=system,console=screen`;

const joins: Part = {
  name: 'joins',
  minutes: 65,
  about: 'one machine joins, then three at once; one is replaced by a blank one, and then taken out',
  run: onCluster('workers', async lab => {
    const { output } = lab.context;
    await addMachines(lab, [WORKER]);
    await joinWithRunner(lab, ['n2'], figure(output, 'one-joins'));
    await addMachines(lab, [WORKER, WORKER, WORKER]);
    await joinWithRunner(lab, ['n3', 'n4', 'n5'], figure(output, 'three-join'));
    await replace(lab, 'n5', figure(output, 'one-replaces'));
    await lab.succeeds(['lab', 'power', 'n5', 'cut']);
    await lab.succeeds(['plan', 'remove', 'n5']);
    // The next `kfs run` goes on with these steps, although no other machine can take the API's address.
    await lab.runBook('--from', 'scale-nodes', '--to', 'scale-move');
  }),
};

const pc: Part = {
  name: 'pc',
  minutes: 60,
  about:
    'the office PC joins with its one disk, over the network and with Secure Boot, and uses a block volume',
  run: onCluster(
    'pc',
    async lab => {
      await addMachines(lab, [`${WORKER},${OFFICE_PC}`]);
      await joinWithRunner(lab, ['n2']);
      await lab.holds('a pod on n2 keeps its data on a block volume', () => usesBlockVolume(lab, 'n2'));
    },
    'one-machine/storage',
  ),
};

export const workersSuite = suiteOf(
  { name: 'workers', scope: 'full', about: 'machines without the control plane join a cluster of one' },
  [joins, pc],
);
