/** Slow: a cluster that an earlier edition has built comes along to this one, with everything on its disks. */
import { compileBook } from '../../runner/book/compile.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { passYears } from '../aged/years.ts';
import { optionalSteps, shortestWay } from '../book/shortest-way.ts';
import { lacking } from '../book/trial.ts';
import { CERTUTIL, CHROMIUM } from '../harness/packages.ts';
import { suiteOf } from '../harness/parts.ts';
import { failure, type Part, type Suite, type SuiteContext } from '../harness/suite.ts';
import { startWriter, verifyCommits } from '../living/commits.ts';
import { FEEDS, GITOPS } from '../living/gitops.ts';
import { slowAlertsDown } from '../living/optional.ts';
import { type TestCluster, type Trials, tryInOrder } from '../living/trials.ts';
import { UNDO_TRIALS } from '../living/undo.ts';
import { cacheIsFreed } from './cache.ts';
import { EDITIONS, type Edition, whyAbsent } from './edition.ts';
import { buildEarlier, lastStep, MACHINES } from './former-cluster.ts';
import { storeImage } from './mine.ts';
import { followsToNewNode, writeToScriptVolume } from './script-volume.ts';

/** An upgrade builds no new image or stick, and the greeting still names the earlier checkout. */
const OF_THE_CHECKOUT = ['first-step', 'os-image', 'os-stick'];

const PREVIOUS = EDITIONS[0]!;
/** Only this one gives the migration steps something to do, and only on several machines. */
const MIGRATED = EDITIONS.find(({ name }) => name === 'second-edition')!;

const WITH_ALL_CHAPTERS: Trials = {
  'the earlier edition builds its cluster': cluster => buildEarlier(cluster, PREVIOUS, { optional: true }),
  'the alerts slow down, which leaves the processor some room': slowAlertsDown,
  'its database takes commits': cluster => startWriter(cluster, FEEDS, 2.5),
  'the upgrade loses nothing, and leaves nothing to upgrade': upgrade,
  'the database has every commit': cluster => verifyCommits(cluster, FEEDS),
  "the checks of today's steps pass": checkAll,
  "Chromium opens Miniflux with Pebble's certificate, and shows its graph and logs": GITOPS.opensInChromium,
  'Flux deploys a push and a revert': cluster => passes(cluster, 'run', 'gitops-revert'),
  ...UNDO_TRIALS,
  'the restores have left the rest alone': async cluster => [
    ...(await verifyCommits(cluster, FEEDS)),
    ...(await cluster.changes()),
  ],
};

const MUCH_LATER: Trials = {
  'the backups accept that the namespace is gone': cluster =>
    passes(cluster, 'backup', 'now', '--accept-size'),
  'three years later, the cluster serves its sites and takes a backup': passYears,
};

export const lastReleaseSuite: Suite = {
  name: 'last-release',
  scope: 'full',
  minutes: 150,
  about:
    'a cluster of the last release with all optional chapters upgrades, and gets a deleted namespace back; with --full it ages',
  needs: [CHROMIUM, CERTUTIL],
  run: from(PREVIOUS, ({ full }) => ({ ...WITH_ALL_CHAPTERS, ...(full && MUCH_LATER) })),
};

export const secondEditionSuite: Suite = {
  name: 'second-edition',
  scope: 'full',
  minutes: 120,
  about: 'three machines of the second edition upgrade, and keep their data',
  run: from(MIGRATED, () => trialsOf(MIGRATED, true)),
};

export const olderEditionsSuite = suiteOf(
  {
    name: 'older-editions',
    scope: 'full',
    about: 'three machines of the last release upgrade, and one of each other edition',
  },
  EDITIONS.filter(edition => edition !== MIGRATED).map(
    (edition): Part => ({
      name: edition.name,
      minutes: edition.several ? 75 : 30,
      about: `a cluster of ${edition.commit.slice(0, 7)} keeps its data through kfs upgrade`,
      run: from(edition, ({ full }) => trialsOf(edition, edition.several ?? full)),
    }),
  ),
);

function from(edition: Edition, trials: (context: SuiteContext) => Trials): Suite['run'] {
  return async context => {
    const absent = whyAbsent(edition);
    return absent ? failure(`didn't run: ${absent}`) : tryInOrder('upgraded', trials)(context);
  };
}

/** With `grows`, the cluster ends with three machines. */
function trialsOf(edition: Edition, grows = false): Trials {
  const before = edition.several ? MACHINES.length : 1;
  const after = grows ? MACHINES.length : before;
  return {
    'the earlier edition builds its cluster': cluster => buildEarlier(cluster, edition, { machines: before }),
    ...(edition === MIGRATED && { "the script's volume takes a file": writeToScriptVolume }),
    'the upgrade loses nothing, and leaves nothing to upgrade': upgrade,
    'the new pages run, and lose nothing': cluster => catchUp(before, after, cluster),
    ...(edition === MIGRATED && { "the script's volume follows its pod to a new node": followsToNewNode }),
    ...(after > 1 && {
      'a new machine stores an image': cluster => storeImage(cluster, 'n3', 'other:1'),
      'a second run changes nothing': async cluster =>
        runAgain(cluster, shortestWay(await compileBook(CHECKOUT), lastStep(after), after)),
      'three machines meet the CIS benchmark': cluster => passes(cluster, 'cis'),
      'cached files are freed before the kubelet ends pods for them': cacheIsFreed,
    }),
  };
}

const passes = (cluster: TestCluster, ...words: string[]): Promise<string[]> =>
  cluster.kfs(...words).then(() => []);

const runAgain = (cluster: TestCluster, ids: string[]): Promise<string[]> =>
  passes(cluster, 'run', '--twice', '--keep-going', ...ids.filter(id => !OF_THE_CHECKOUT.includes(id)));

/** After the backup that the changelog asks for. */
async function checkAll(cluster: TestCluster): Promise<string[]> {
  await cluster.kfs('backup', 'now');
  const manifest = await compileBook(CHECKOUT);
  return runAgain(cluster, [...shortestWay(manifest, lastStep(1), 1), ...optionalSteps(manifest)]);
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
