/** Slow: a cluster that an earlier edition has built comes along to this one, with everything on its disks. */
import { mkdtempDisposableSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setInPlan } from '../../cluster/plan/edit.ts';
import { compileBook } from '../../runner/book/compile.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { succeeded, UP } from '../book/book-lab.ts';
import { shortestWay } from '../book/shortest-way.ts';
import { lacking } from '../book/trial.ts';
import { suiteOf } from '../harness/parts.ts';
import { failure, type Part } from '../harness/suite.ts';
import { type TestCluster, type Trials, tryInOrder } from '../living/trials.ts';
import { cacheIsFreed } from './cache.ts';
import { EDITIONS, type Edition, unpack, whyAbsent } from './edition.ts';
import { formerSteps } from './former-book.ts';
import { storeImage } from './mine.ts';
import { followsToNewNode, writeToScriptVolume } from './script-volume.ts';

const MACHINES = ['n1', 'n2', 'n3'];

/** By then, a cluster has everything that it could lose. */
const lastStep = (machines: number): string => (machines > 1 ? 'scale-single' : 'proof-shop-open');

const stepsFor = async (machines: number, former?: string): Promise<string[]> =>
  shortestWay(await (former ? formerSteps(former) : compileBook(CHECKOUT)), lastStep(machines), machines);

/** An upgrade builds no new image or stick, and the greeting still names the earlier checkout. */
const OF_THE_CHECKOUT = ['first-step', 'os-image', 'os-stick'];

/** Only this one gives the migration steps something to do, and only on several machines. */
const MIGRATED = EDITIONS.find(({ name }) => name === 'second-edition')!;
const [PREVIOUS, ...OLDER] = EDITIONS.filter(edition => edition !== MIGRATED);

export const editionsSuite = suiteOf(
  {
    name: 'editions',
    scope: 'full',
    about: 'clusters of the previous release, and of the second edition on three machines, are upgraded',
  },
  [partOf(PREVIOUS!), { ...partOf(MIGRATED, true), minutes: 90 }],
);

export const olderEditionsSuite = suiteOf(
  { name: 'older-editions', scope: 'full', about: 'clusters of the other editions are upgraded' },
  OLDER.map(edition => partOf(edition)),
);

function partOf(edition: Edition, alwaysFull = false): Part {
  return {
    name: edition.name,
    minutes: edition.minutes,
    about: `a cluster of ${edition.commit.slice(0, 7)} keeps its data through kfs upgrade`,
    async run(context) {
      const absent = whyAbsent(edition);
      if (absent) return failure(`didn't run: ${absent}`);
      const trials = trialsOf(edition, alwaysFull || context.full);
      return tryInOrder('upgraded', () => trials)(context);
    },
  };
}

function trialsOf(edition: Edition, full = false): Trials {
  const before = full && edition.several ? MACHINES.length : 1;
  const after = full ? MACHINES.length : before;
  return {
    'the earlier edition builds its cluster': cluster => build(edition, before, cluster),
    'the upgrade loses nothing, and leaves nothing to upgrade': upgrade,
    'the new pages run, and lose nothing': cluster => catchUp(before, after, cluster),
    ...(before > 1 && {
      "the script's volume follows its pod to a new node": followsToNewNode,
    }),
    ...(after > 1 && {
      'a new machine stores an image': cluster => storeImage(cluster, 'n3', 'other:1'),
      'a second run changes nothing': cluster => runAgain(after, cluster),
      'three machines meet the CIS benchmark': cluster => passes(cluster, 'cis'),
      'cached files are freed before the kubelet ends pods for them': cacheIsFreed,
    }),
  };
}

const passes = (cluster: TestCluster, ...words: string[]): Promise<string[]> =>
  cluster.kfs(...words).then(() => []);

async function runAgain(machines: number, cluster: TestCluster): Promise<string[]> {
  const ids = (await stepsFor(machines)).filter(id => !OF_THE_CHECKOUT.includes(id));
  return passes(cluster, 'run', '--twice', '--keep-going', ...ids);
}

/** The lab is today's, because earlier ones can't be closed. */
async function build(edition: Edition, machines: number, cluster: TestCluster): Promise<void> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kfs-edition-'));
  const book = folder.path;
  unpack(edition, book);
  const earlier = async (...args: string[]) => {
    // Today's lab has written both, and no earlier edition had a format number.
    setInPlan(cluster.paths.plan, ['format'], null);
    rmSync(cluster.paths.about, { force: true });
    const asked = edition.adapt
      ? cluster.attempt(['--book', book, ...args])
      : cluster.attempt(args, join(book, 'kfs'));
    return succeeded(await asked);
  };
  const up = () => cluster.kfs(...UP, '--disk', edition.disk ?? '32');

  await up();
  if (machines > 1) {
    await earlier('plan', 'add', String(machines - 1));
    await up();
  }
  // Without --fresh, the earlier program could restore a saved chapter in a lab of its own, which is open.
  await earlier('run', '--to', 'plan', '--fresh');
  const ids = await stepsFor(machines, book);
  await earlier('run', ...ids, '--fresh', '--destroy', ...MACHINES.slice(0, machines));
  await cluster.fill();
  if (machines > 1) await writeToScriptVolume(cluster);
}

async function upgrade(cluster: TestCluster): Promise<string[]> {
  await cluster.steps('upgrade');
  return [
    ...lacking(await cluster.kfs('upgrade'), /the components are up to date/),
    ...(await cluster.whenWell('health')),
  ];
}

async function catchUp(before: number, after: number, cluster: TestCluster): Promise<string[]> {
  await cluster.kfs('run', 'one-machine/storage', '--fresh');
  if (after > before) await cluster.grow('name=n2', 'name=n3,data=system');
  if (after > 1) await cluster.kfs('run', '--from', 'scale-nodes', '--to', lastStep(after), '--fresh');
  return cluster.changes();
}
