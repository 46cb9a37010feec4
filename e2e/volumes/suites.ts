/** Slow: the class `block`, judged by Kubernetes' own tests, by hard trials, and by two real databases. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assignAddresses } from '../book/addresses.ts';
import type { BookLab } from '../book/book-lab.ts';
import { figure } from '../book/figures.ts';
import { whileWriting } from '../book/growing.ts';
import { onCluster } from '../book/in-lab.ts';
import { addMachines, joinWithRunner } from '../book/power-on.ts';
import { suiteOf } from '../harness/parts.ts';
import { failure, type Part, runCommand, type Suite } from '../harness/suite.ts';
import { describe, judge } from './ginkgo.ts';
import { race } from './racing.ts';

const STORAGE = 'one-machine/storage';

/** Three machines share the API's address. The step after this one interrupts the API on purpose. */
const GROWN = 'scale-holder';

const TRIALS = {
  killed: 'a driver that is killed after any command loses and leaks nothing',
  superblock: 'a volume without its superblock is refused, and stays as it is',
  generations: 'twenty generations of clones mount, and leave nothing when deleted in any order',
  little_memory: 'a pod with little memory writes a gigabyte',
  full_pool: 'while Ceph is full, a claim can be deleted, and a writer waits and loses nothing',
  shutdown: 'the machine shuts down with a busy volume',
  move: 'a claim moves to block, although the command fails and is interrupted',
  figures: 'the time to a running pod, the memory, and pgbench beside the other places',
};

const FAULTS = {
  start: 'both databases take commits',
  cut: 'they lose no commit in a power failure',
  cable: 'nor when the cable is out, and they can move back',
  freeze: 'nor when their machine hangs',
  kubelet: 'nor when its kubelet stops, and they stay',
  switch: 'nor when the switch restarts',
};

const REMOVAL = { removal: 'the databases lose no commit when their machine is taken out' };

const script = ({ state, signal }: BookLab, name: string, argument: string) =>
  runCommand('bash', [join(import.meta.dirname, name), argument], signal, { KFS_STATE: state });

async function tryScript(lab: BookLab, name: string, titles: Record<string, string>): Promise<void> {
  for (const [trial, title] of Object.entries(titles))
    await lab.holds(title, async () =>
      (await script(lab, name, trial)) ? [`${name} ${trial} has failed`] : [],
    );
}

async function tryGinkgo(lab: BookLab, file: string): Promise<void> {
  const { output } = lab.context;
  const status = await script(lab, file, output);
  if (status !== 0) return lab.add(failure(`${file} ended with status ${status}`));
  const verdict = judge(globSync(join(output, '*.json')).map(path => readFileSync(path, 'utf8')));
  console.log(`${describe(verdict)}The logs are in ${output}.`);
  lab.add(verdict.outcome);
}

const PARTS: Part[] = [
  {
    name: 'csi-sanity',
    minutes: 40,
    about: "the driver for block devices against the CSI specification's own tests",
    run: onCluster('csi-sanity', lab => tryGinkgo(lab, 'sanity.sh'), STORAGE),
  },
  {
    name: 'csi-storage',
    minutes: 80,
    about:
      "Kubernetes' external storage tests for the class block, with snapshots, clones, growth, and fsGroup",
    run: onCluster('csi-storage', lab => tryGinkgo(lab, 'external.sh'), STORAGE),
  },
  {
    name: 'failures',
    minutes: 60,
    about: 'the class block with a killed driver, a damaged volume, a full pool, and a shutdown; its figures',
    run: onCluster('volumes', lab => tryScript(lab, 'trials.sh', TRIALS), STORAGE),
  },
];

export const volumesSuite = suiteOf(
  {
    name: 'volumes',
    scope: 'full',
    about: "the class block passes Kubernetes' own tests, and our fault injection",
  },
  PARTS,
);

export const databasesSuite: Suite = {
  name: 'databases',
  scope: 'full',
  minutes: 155,
  about:
    'a cluster grows, and PostgreSQL and SQLite keep every commit through five failures and the removal of their machine',
  run: onCluster('databases', async lab => {
    await addMachines(lab, ['2']);
    await whileWriting(lab, figure(lab.context.output, 'growing'), () =>
      lab.runBook('--to', GROWN, '--prove', '--destroy', 'n2', 'n3'),
    );
    await lab.runBook('--from', GROWN, '--to', 'scale-ledger-leaves', '--prove');
    await lab.holds('two nodes never both mount a volume, wherever one of them pauses', race);
    await tryScript(lab, 'databases.sh', FAULTS);
    await addMachines(lab, ['roles=storage+node']);
    await joinWithRunner(lab, ['n4']);
    await assignAddresses(lab, ['n1', 'n2', 'n3']);
    // Last, because `kfs lab up` refuses a plan with fewer machines while the lab runs.
    await tryScript(lab, 'databases.sh', REMOVAL);
    await lab.runBook('scale-members', '--force');
  }),
};
