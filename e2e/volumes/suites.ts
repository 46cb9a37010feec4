/** Slow: the class `block`, judged by Kubernetes' own tests, by hard trials, and by two real databases. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { statePaths } from '../../runner/state.ts';
import { assignAddresses } from '../book/addresses.ts';
import { runBook } from '../book/book-run.ts';
import { onCluster } from '../book/cluster.ts';
import { figure } from '../book/figures.ts';
import { whileWriting } from '../book/growing.ts';
import { addMachines, joinWithRunner } from '../book/power-on.ts';
import { holds } from '../book/trial.ts';
import { suiteOf } from '../harness/parts.ts';
import { type Counts, failure, type Part, runCommand, type Suite } from '../harness/suite.ts';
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

const script = (name: string, argument: string, state: string, signal: AbortSignal) =>
  runCommand('bash', [join(import.meta.dirname, name), argument], signal, { KFS_STATE: state });

const trialsOf = (name: string, titles: Record<string, string>, state: string, signal: AbortSignal) =>
  Object.entries(titles).map(([trial, title]) => async (): Promise<Counts> => {
    const wrong = async () =>
      (await script(name, trial, state, signal)) ? [`${name} ${trial} has failed`] : [];
    return holds(title, signal, wrong);
  });

const neverTwoMounts = (state: string, signal: AbortSignal): Promise<Counts> =>
  holds('two nodes never both mount a volume, wherever one of them pauses', signal, () =>
    race(statePaths(state).sshConfig, signal).then(() => []),
  );

const ginkgoSuite = (name: string, file: string): Suite['run'] =>
  onCluster(
    name,
    (state, { output, signal }) => [
      async () => {
        const status = await script(file, output, state, signal);
        if (status !== 0) return failure(`${file} ended with status ${status}`);
        const verdict = judge(globSync(join(output, '*.json')).map(path => readFileSync(path, 'utf8')));
        process.stdout.write(`${describe(verdict)}The logs are in ${output}.\n`);
        return verdict.outcome;
      },
    ],
    STORAGE,
  );

const PARTS: Part[] = [
  {
    name: 'csi-sanity',
    minutes: 40,
    about: "the driver for block devices against the CSI specification's own tests",
    run: ginkgoSuite('csi-sanity', 'sanity.sh'),
  },
  {
    name: 'csi-storage',
    minutes: 80,
    about:
      "Kubernetes' external storage tests for the class block, with snapshots, clones, growth, and fsGroup",
    run: ginkgoSuite('csi-storage', 'external.sh'),
  },
  {
    name: 'failures',
    minutes: 60,
    about: 'the class block with a killed driver, a damaged volume, a full pool, and a shutdown; its figures',
    run: onCluster('volumes', (state, { signal }) => trialsOf('trials.sh', TRIALS, state, signal), STORAGE),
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
  run: onCluster('databases', (state, { signal, output }) => [
    () => addMachines(state, ['2'], [], signal),
    () =>
      whileWriting(state, figure(output, 'growing'), () =>
        runBook(state, ['--to', GROWN, '--prove', '--destroy', 'n2', 'n3'], signal),
      ),
    () => runBook(state, ['--from', GROWN, '--to', 'scale-ledger-leaves', '--prove'], signal),
    () => neverTwoMounts(state, signal),
    ...trialsOf('databases.sh', FAULTS, state, signal),
    () => addMachines(state, ['roles=storage+node'], [], signal),
    () => joinWithRunner(state, ['n4'], signal),
    () => assignAddresses(state, ['n1', 'n2', 'n3'], signal),
    // Last, because `kfs lab up` refuses a plan with fewer machines while the lab runs.
    ...trialsOf('databases.sh', REMOVAL, state, signal),
    () => runBook(state, ['scale-members', '--force'], signal),
  ]),
};
