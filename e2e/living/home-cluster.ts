/** Slow: what people run at home, all on one cluster, which is upgraded and restored. With --full, it grows to three machines. */
import { join } from 'node:path';
import { discardRehearsal } from '../../cluster/in-lab/rehearsal.ts';
import { setInPlan } from '../../cluster/plan/edit.ts';
import { BookLab } from '../book/book-lab.ts';
import { unexplained } from '../book/explained.ts';
import { lacking, type Verdict } from '../book/trial.ts';
import { CERTUTIL, CHROMIUM } from '../harness/packages.ts';
import type { Suite } from '../harness/suite.ts';
import { startWriter, verifyCommits } from './commits.ts';
import { FEEDS, GITOPS } from './gitops.ts';
import { loginsHold, memoryFits, outlivesPowerCut, pagesShowData } from './metrics.ts';
import { planOptionalChapters } from './optional.ts';
import { browserVerifies, credentialsStayHidden, failedRenewalAlertsOnce } from './public-certificates.ts';
import { secondPerson } from './second-person.ts';
import { type TestCluster, type Trials, tryInOrder } from './trials.ts';
import { UNDO, UNDO_TRIALS } from './undo.ts';
import { buildFormerAlone } from './upgrades.ts';

/** A line of a restore's report, about a workload that isn't back although its claims were saved. */
const NOT_BACK = /^(?!claim )\w+ +\S+ +NO (?!.*needs the claim).*/gm;

/** One trial of several proofs. */
const proving =
  (...proofs: ((cluster: TestCluster) => Verdict)[]) =>
  async (cluster: TestCluster): Promise<string[]> => {
    const wrong: string[] = [];
    for (const proof of proofs) wrong.push(...((await proof(cluster)) ?? []));
    return wrong;
  };

const commitsKept = (cluster: TestCluster) => verifyCommits(cluster, FEEDS);
const isWell = (cluster: TestCluster) => cluster.whenWell('health');

const DEPLOYED: Trials = {
  'one machine runs the former version of Kubernetes': cluster =>
    buildFormerAlone(cluster, 'proof-shop-open', '--memory=6144', '--data=24'),
  'the cluster gets applications, an operator, a public domain, backups, alerts, and metrics': prepare,
  'a push deploys Miniflux with a database of CloudNativePG, and a second run changes nothing': deploy,
  "Chromium opens it with Pebble's certificate, and shows its graph and its logs": GITOPS.opensInChromium,
  'Flux finds a push, a revert, and drift by itself': GITOPS.deploysUnasked,
  'a bad commit and an absent Git server each raise one alert, and the application runs on': proving(
    GITOPS.badCommitAlertsOnce,
    GITOPS.absentServerAlertsOnce,
  ),
  "no commit changes the book's objects, and removing manifests deletes no data": proving(
    GITOPS.leavesTheBookAlone,
    GITOPS.removalKeepsData,
  ),
  ...UNDO_TRIALS,
  'a namespace that Flux manages comes back, and Flux goes on deploying': proving(UNDO.withFlux, commitsKept),
};

/** The other chapters' own proofs, with everything else running beside them. */
const OTHERS: Trials = {
  'the other sites have public names, and a failed renewal raises one alert': proving(
    browserVerifies,
    failedRenewalAlertsOnce,
  ),
  'all graphs have data, need a login, and fit into their memory': proving(
    pagesShowData,
    loginsHold,
    memoryFits,
  ),
  'a second person stays in one namespace': ({ state, signal }) => secondPerson(state, signal),
};

const GROWN: Trials = {
  "two machines join, and have nothing that the book can't explain": proving(
    cluster => cluster.grow('2'),
    isWell,
    unexplained,
    commitsKept,
  ),
  'a power cut loses no commit, and leaves a gap and last lines': proving(outlivesPowerCut, commitsKept),
};

/** The rehearsal comes last, because two labs would compete for the processors. */
const MAINTAINED: Trials = {
  'an upgrade loses no commit, and leaves a suspended Flux suspended': upgrade,
  'the new parts work with renewed certificates': renew,
  'after a restore of etcd, Flux deploys nothing until it is resumed': restoreEtcd,
  'no log has a key': proving(GITOPS.keysStayHidden, credentialsStayHidden),
  'a rehearsal brings the database back with its commits, and leaves Flux suspended': rehearse,
};

export const homeClusterSuite: Suite = {
  name: 'home-cluster',
  scope: 'full',
  minutes: 130,
  about:
    'a push deploys Miniflux with a database, a public certificate, and graphs, and an upgrade loses no commit',
  needs: [CHROMIUM, CERTUTIL],
  run: tryInOrder('home-cluster', ({ full }) => ({
    ...DEPLOYED,
    ...(full && { ...OTHERS, ...GROWN }),
    ...MAINTAINED,
  })),
};

async function prepare(cluster: TestCluster): Promise<string[]> {
  await planOptionalChapters(cluster);
  for (const [from, to] of [
    ['apps-cluster', 'apps-news-store'],
    ['operators-images', 'operators-status'],
    ['acme-build', 'acme-status'],
    ['backup-cluster', 'backup-status'],
    ['restore-volume-command', 'restore-claim-command'],
    ['alerts-access', 'alerts-timer'],
    ['metrics-cluster', 'logs-search'],
  ] as const)
    await cluster.steps('run', '--from', from, '--to', to);
  return cluster.changes();
}

async function deploy(cluster: TestCluster): Promise<string[]> {
  await cluster.steps('run', 'living-with-it/gitops', '--prove');
  await cluster.kfs('run', '--from', 'gitops-build', '--to', 'gitops-status', '--twice');
  await startWriter(cluster, FEEDS);
  return cluster.whenWell('health');
}

async function renew(cluster: TestCluster): Promise<string[]> {
  await cluster.steps('renew');
  await cluster.kfs('run', 'metrics-arrive', '--force');
  return proving(isWell, GITOPS.opensInChromium, commitsKept)(cluster);
}

async function upgrade(cluster: TestCluster): Promise<string[]> {
  setInPlan(cluster.paths.plan, ['versions'], {});
  await cluster.program('gitops', ['suspend']);
  const told = await cluster.steps('upgrade', '--verbose');
  await cluster.kfs('run', 'gitops-rights', 'gitops-controllers', 'gitops-source', '--force');
  return [
    ...lacking(told, /upgrade-drain/),
    ...(await proving(commitsKept, GITOPS.isSuspended, GITOPS.resumes, GITOPS.opensInChromium)(cluster)),
  ];
}

async function restoreEtcd(cluster: TestCluster): Promise<string[]> {
  await cluster.steps('run', 'restore-etcd-break');
  await cluster.steps('restore', 'etcd');
  return proving(GITOPS.hasNotRunSinceRestore, GITOPS.isSuspended, GITOPS.resumes, commitsKept)(cluster);
}

async function rehearse(cluster: TestCluster): Promise<string[]> {
  await cluster.kfs('run', 'backup-keys', '--force');
  await cluster.kfs('backup', 'now');
  await cluster.kfs('lab', 'down', '--cut');
  const paper = join(cluster.paths.root, 'away/paper/passphrase');
  const rehearsal = new BookLab(cluster.paths.rehearsal, cluster.context);
  try {
    const options = ['--keep', '--memory=6144', `--passphrase-file=${paper}`];
    const report = await cluster.steps('restore', 'rehearsal', ...options);
    const wrong = await verifyCommits(rehearsal, FEEDS, 'latest');
    return [...(report.match(NOT_BACK) ?? []), ...wrong, ...(await GITOPS.hasNotRunSinceRestore(rehearsal))];
  } finally {
    await discardRehearsal(rehearsal.paths);
  }
}
