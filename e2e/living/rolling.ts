import { installExpiring } from '../aged/renewal.ts';
import { lacking } from '../book/trial.ts';
import type { Suite } from '../harness/suite.ts';
import { PATIENCE_MS, type TestCluster, type Trials, tryInOrder } from './trials.ts';
import {
  blockedUpgrade,
  buildFormer,
  failTrials,
  goBack,
  startDatabase,
  tryRoot,
  upgrade,
  upgradeOs,
} from './upgrades.ts';

const TRIALS: Trials = {
  'three machines run the former versions, with ledgers': buildFormer,
  'CloudNativePG runs a database with a standby, and takes commits': startDatabase,
  'an upgrade refuses a skipped minor version and an unwell machine, and names a blocking budget':
    blockedUpgrade,
  'the upgrade goes on, renews the certificates, and loses nothing': upgrade,
  'the way back loses nothing': goBack,
  'one machine keeps a new root, and goes back': tryRoot,
  'after a power cut, a sick root, and a broken one, the old root runs': failTrials,
  'each machine keeps a new root': upgradeOs,
  'a new disk takes the place of a dead one': replaceDisk,
  'all machines shut down with busy volumes, and come back': shutDown,
};

const MUCH_LATER: Trials = {
  'the cluster comes back 400 days later, with expired certificates': renewExpired,
};

export const rollingSuite: Suite = {
  name: 'rolling',
  scope: 'full',
  minutes: 160,
  about:
    'three machines upgrade, roll back, replace a disk, and shut down; with --full they renew expired certificates',
  run: tryInOrder('rolling', ({ full }) => ({ ...TRIALS, ...(full && MUCH_LATER) })),
};

async function replaceDisk(cluster: TestCluster): Promise<string[]> {
  await cluster.steps('run', 'disk-dies');
  await cluster.steps('replace', 'disk', 'n3', '--destroy', 'n3');
  return cluster.whenWell('health');
}

async function shutDown(cluster: TestCluster): Promise<string[]> {
  await cluster.steps('run', 'shutdown-busy');
  await cluster.steps('shutdown');
  const told = await cluster.steps('run', 'shutdown-back', '--verbose');
  return [...lacking(told, /n3 was off after/), ...(await cluster.whenWell('health'))];
}

const CHAPTERS_WITH_CERTIFICATES = ['etcd', 'base-services', 'control-plane', 'node'].map(
  name => `one-machine/${name}`,
);

const SHORTEN_KUBELET_CERTIFICATES = `cd /etc/kubernetes/pki
for file in /var/lib/kubelet/pki/kubelet-{client,server}-current.pem; do
  short=$(openssl x509 -in "$file" -CA ca.crt -CAkey ca.key -days 65; openssl pkey -in "$file")
  echo "$short" > "$file"
done`;

async function renewExpired(cluster: TestCluster): Promise<string[]> {
  const names = cluster.plan.machines.map(({ name }) => name);
  await installExpiring(cluster, CHAPTERS_WITH_CERTIFICATES);
  for (const name of names) await cluster.root(SHORTEN_KUBELET_CERTIFICATES, name);
  await cluster.kfs('shutdown');
  for (const name of names) await cluster.lab.waitForOff(name, PATIENCE_MS);
  await cluster.kfs('lab', 'down');
  await cluster.kfs('lab', 'up', '--no-power', '--later', '400');
  await Promise.all(names.map(name => cluster.powerOn(name)));
  const refused = await cluster.root('kfs-etcdctl endpoint health 2>&1 || true');
  await cluster.steps('renew');
  return [...lacking(refused, /unhealthy cluster/), ...(await cluster.whenWell('health'))];
}
