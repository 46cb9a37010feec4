/** Slow: a cluster of three, with the drills in which each machine fails. In the end, nothing is left to do. */
import { join } from 'node:path';
import { compileBook } from '../../runner/book/compile.ts';
import type { Manifest } from '../../runner/book/manifest.ts';
import { CHECKOUT } from '../../runner/state.ts';
import type { Suite } from '../harness/suite.ts';
import { UP } from './book-lab.ts';
import { inLab } from './in-lab.ts';
import { longApiPauses, measuredIn } from './measured.ts';
import { countStrayPackets, strayPackets } from './outside.ts';
import { addMachines } from './power-on.ts';
import { shortestWay } from './shortest-way.ts';
import { TRACES } from './trace.ts';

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
  run: inLab('three', async lab => {
    const { output, full } = lab.context;
    const { first, again } = full ? WHOLE_BOOK : withoutLessons(await compileBook(CHECKOUT));
    const record = join(output, 'record.json');
    await lab.succeeds(UP);
    // The drill with the router must outlast a lease.
    await addMachines(lab, [String(SECOND_AND_THIRD.length)], '--lease', '2');
    await countStrayPackets(lab);
    for (const words of first) await lab.runBook(...words, '--fresh', '--no-save');
    await lab.succeeds(['record', 'write', record]);
    process.stdout.write(measuredIn(record));
    await lab.runBook(...again, '--twice', '--no-save');
    await lab.holds('the API never paused for long', async () => longApiPauses(record));
    await lab.each(TRACES);
    // Repeating the settings for one disk must not weaken three.
    await lab.runBook('ceph-settings', '--force');
    await lab.succeeds(['check', 'scale-copies']);
    await lab.holds('no packet for the cluster has left it', strayPackets);
  }),
};
