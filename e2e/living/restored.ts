/** Slow: a machine is upgraded, and its backup becomes a cluster, first in a rehearsal, and then for real. */
import { copyFileSync, globSync, mkdtempDisposableSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { labRepository } from '../../cluster/in-lab/servers.ts';
import { loadPlan } from '../../cluster/plan/load.ts';
import type { StatePaths } from '../../runner/state.ts';
import { UP } from '../book/book-lab.ts';
import { lacking } from '../book/trial.ts';
import type { Suite } from '../harness/suite.ts';
import { type TestCluster, type Trials, tryInOrder } from './trials.ts';
import { buildFormerAlone, upgradeAlone, upgradeOsAlone } from './upgrades.ts';

/** Only the example with a block device made by hand is missing. */
const REPORT = [
  /claim +book\/desk +yes/,
  /claim +book\/data-ledger-0 +yes/,
  /claim +book\/block +NO +it isn't in the backup/,
  /StatefulSet +book\/ledger +yes/,
  /Deployment +book\/block +NO .*needs the claim book\/block/,
  /^(?!.*\n\w+ +(?!book\/block )\S+ +NO )/s,
];

const TRIALS: Trials = {
  'one machine runs the former version of Kubernetes': cluster =>
    buildFormerAlone(cluster, 'storage-ledger-moves'),
  'it upgrades Kubernetes, and loses nothing': upgradeAlone,
  'it boots a new root, and loses nothing': upgradeOsAlone,
  'it takes a backup': takeBackup,
  'a rehearsal brings claims and workloads back, and writes nothing to the backups': rehearse,
  'an empty workstation restores everything onto three blank machines': restoreEverything,
  "two members of etcd lose their data, and the restore loses nothing but other people's access": restoreEtcd,
};

export const restoredSuite: Suite = {
  name: 'restored',
  scope: 'full',
  minutes: 170,
  about:
    'one machine upgrades, its backup becomes a cluster in a rehearsal and on three blank machines, and etcd is restored',
  run: tryInOrder('restored', () => TRIALS),
};

export const repositoryOf = (paths: StatePaths): string => labRepository(paths, loadPlan(paths.plan))!;

export async function takeBackup(cluster: TestCluster): Promise<string[]> {
  await cluster.kfs('lab', 'backups');
  await cluster.kfs('lab', 'alerts');
  await cluster.steps('run', '--from', 'backup-cluster', '--to', 'backup-unsaved', '--prove');
  return lacking(await cluster.kfs('backup', 'claims'), /book\/data-ledger-0 +block .* yes/);
}

async function rehearse(cluster: TestCluster): Promise<string[]> {
  const folder = repositoryOf(cluster.paths);
  const times = () => globSync('**', { cwd: folder }).map(name => statSync(join(folder, name)).mtimeMs);
  // Two labs would compete for the processors.
  await cluster.kfs('lab', 'down', '--cut');
  const before = times().join();
  const report = await cluster.steps('run', 'restore-rehearsal', '--verbose');
  return [
    ...lacking(report, ...REPORT),
    ...(times().join() === before ? [] : ['the repository has changed']),
  ];
}

/** Leaves blank disks, and a state directory that comes from the backup. */
export async function loseEverything(cluster: TestCluster): Promise<void> {
  const { paths } = cluster;
  const repository = repositoryOf(paths);
  using paper = mkdtempDisposableSync(join(tmpdir(), 'kfs-paper-'));
  copyFileSync(join(paths.root, 'away/paper/passphrase'), join(paper.path, 'keys'));
  await cluster.kfs('lab', 'down', '--erase');
  // The lab's directory now has only its servers, which stand for another house.
  for (const name of readdirSync(paths.root).filter(entry => entry !== 'lab'))
    rmSync(join(paths.root, name), { recursive: true });
  await cluster.kfs('restore', 'workstation', repository, `--passphrase-file=${paper.path}/keys`);
}

async function restoreEverything(cluster: TestCluster): Promise<string[]> {
  await loseEverything(cluster);
  await cluster.kfs('plan', 'add', '2');
  await cluster.kfs(...UP);
  const report = await cluster.steps('restore', 'everything');
  const quota = await cluster.inPod('deployment/writer', 'getfattr', '-n', 'ceph.quota.max_bytes', '/desk');
  return [
    ...lacking(report, ...REPORT),
    ...lacking(quota, /"8388608"/),
    ...(await cluster.changes('the machine', "etcd's cluster", "Ceph's cluster")),
  ];
}

async function restoreEtcd(cluster: TestCluster): Promise<string[]> {
  const refused = await cluster.attempt(['restore', 'etcd']);
  await cluster.kfs('kubeconfig', '--for=guest', '--namespace=guest');
  await cluster.steps('run', 'restore-etcd-break');
  const restored = await cluster.steps('restore', 'etcd');
  await cluster.kubectl('get', 'configmap', 'last-word', '--namespace=book');
  return [
    ...lacking(refused.output, /there is nothing to restore/),
    ...lacking(restored, /The access of guest-\w+ has ended/),
    ...lacking(await cluster.kfs('kubeconfig', '--list'), /^(?!.*guest)/s),
    ...(await cluster.changes("etcd's cluster")),
  ];
}
