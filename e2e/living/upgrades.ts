/** The trials that upgrade a cluster with the former versions: three machines with ledgers, or one machine alone. */
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { setInPlan } from '../../cluster/plan/edit.ts';
import { VERSIONS } from '../../cluster/plan/versions.ts';
import { compileBook } from '../../runner/book/compile.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { loadFormer } from '../../software/former.ts';
import { UP } from '../book/book-lab.ts';
import { shortestWay } from '../book/shortest-way.ts';
import { lacking } from '../book/trial.ts';
import { EXAMPLE, startWriter, verifyCommits } from './commits.ts';
import type { TestCluster } from './trials.ts';

const MACHINES = ['n1', 'n2', 'n3'];
const FORMER = Object.fromEntries(loadFormer().map(({ name, version }) => [name, version]));

export async function buildFormer(cluster: TestCluster): Promise<string[]> {
  const ids = shortestWay(await compileBook(CHECKOUT), 'drill-pauses', MACHINES.length);
  await cluster.kfs(...UP);
  await cluster.kfs('plan', 'add', 'name=n2', 'name=n3,data=system');
  await cluster.kfs(...UP);
  appendFileSync(cluster.paths.plan, `versions: ${JSON.stringify(FORMER)}\n`);
  await cluster.kfs('run', ...ids, '--destroy', ...MACHINES);
  await cluster.fill();
  return running(cluster, FORMER);
}

/** Up to the step `last`, with the former Kubernetes. */
export async function buildFormerAlone(
  cluster: TestCluster,
  last: string,
  ...labOptions: string[]
): Promise<string[]> {
  const { kubernetes } = FORMER;
  await cluster.kfs(...UP, ...labOptions);
  setInPlan(cluster.paths.plan, ['versions'], { kubernetes });
  await cluster.build(last);
  await cluster.fill();
  return running(cluster, { ...VERSIONS, kubernetes: kubernetes! });
}

export async function upgradeAlone(cluster: TestCluster): Promise<string[]> {
  setInPlan(cluster.paths.plan, ['versions'], {});
  await cluster.steps('upgrade');
  return [...(await running(cluster, VERSIONS)), ...(await cluster.whenWell('health'))];
}

/** The new root must unlock the OSD by itself. */
export async function upgradeOsAlone(cluster: TestCluster): Promise<string[]> {
  await cluster.steps('upgrade', '--os');
  return [...lacking(await rootsOf(cluster), /^root-b$/), ...(await cluster.whenWell('health'))];
}

/** From here on, each trial also asks for the database's commits. */
export async function startDatabase(cluster: TestCluster): Promise<string[]> {
  await cluster.kfs('lab', 'applications');
  setInPlan(cluster.paths.plan, ['operators'], ['cloudnative-pg']);
  await cluster.kfs('run', '--from', 'apps-cluster', '--to', 'apps-crane');
  await cluster.steps('run', 'living-with-it/operators');
  await startWriter(cluster, EXAMPLE);
  return cluster.changes();
}

export async function blockedUpgrade(cluster: TestCluster): Promise<string[]> {
  const text = readFileSync(cluster.paths.plan, 'utf8');
  writeFileSync(cluster.paths.plan, text.replace('"1.36.8"', '"1.38.0"'));
  const skipped = await cluster.attempt(['upgrade']);
  writeFileSync(cluster.paths.plan, text.replace(/^versions:.*\n/m, ''));

  await cluster.root('systemd-run --unit=sick --wait false || true', 'n2');
  const unwell = await cluster.attempt(['upgrade']);
  await cluster.root('systemctl reset-failed sick', 'n2');
  const unchanged = await running(cluster, FORMER);

  await cluster.kfs('run', 'drill-calm-pauses');
  const budget = ['poddisruptionbudget', 'strict', '--namespace=book'];
  await cluster.kubectl('create', ...budget, '--selector=app=writer', '--min-available=1');
  const blocked = await cluster.attemptSteps('upgrade');
  await cluster.kubectl('delete', ...budget);
  return [
    ...lacking(skipped.output, /1\.36\.8 → 1\.38\.0 would skip a minor version/),
    ...lacking(unwell.output, /BAD +units +failed: sick/),
    ...unchanged,
    ...lacking(blocked.output, /the budget book\/strict allows no eviction/),
    ...(/SchedulingDisabled/.test(await cluster.kubectl('get', 'nodes')) ? ['a node is still cordoned'] : []),
  ];
}

export async function upgrade(cluster: TestCluster): Promise<string[]> {
  await cluster.steps('upgrade', '--verbose');
  return [...(await running(cluster, VERSIONS)), ...(await nothingLost(cluster, 'up'))];
}

export async function goBack(cluster: TestCluster): Promise<string[]> {
  await cluster.steps('upgrade', '--back');
  return [...(await running(cluster, FORMER)), ...(await nothingLost(cluster, 'back'))];
}

export async function tryRoot(cluster: TestCluster): Promise<string[]> {
  await cluster.steps('upgrade', '--os', '--on', 'n3');
  const upgraded = await rootsOf(cluster);
  await cluster.steps('upgrade', '--os', '--back');
  return [
    ...lacking(upgraded, /^root root root-b$/),
    ...lacking(await rootsOf(cluster), /^root root root$/),
    ...(await nothingLost(cluster, 'root')),
  ];
}

/** The last trial with ledgers. */
export async function upgradeOs(cluster: TestCluster): Promise<string[]> {
  await cluster.steps('upgrade', '--os');
  const lost = await nothingLost(cluster, 'os');
  for (const name of MACHINES) await cluster.root('systemctl disable --now kfs-ledger.service', name);
  return [...lacking(await rootsOf(cluster), /^root-b root-b root-b$/), ...lost];
}

export async function failTrials(cluster: TestCluster): Promise<string[]> {
  const before = await rootsOf(cluster);
  await cluster.steps('run', 'upgrade-drill-cut', 'upgrade-drill-sick', 'upgrade-drill-broken');
  const after = await rootsOf(cluster);
  const lost = await nothingLost(cluster, 'failed');
  return [...(after === before ? [] : [`the roots were ${before}, and are ${after}`]), ...lost];
}

async function rootsOf(cluster: TestCluster): Promise<string> {
  const roots = await Promise.all(
    cluster.plan.machines.map(({ name }) => cluster.root('findmnt -no PARTLABEL /', name)),
  );
  return roots.join(' ');
}

const UNITS = {
  kubernetes: ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kubelet', 'kube-proxy'],
  etcd: ['etcd'],
  containerd: ['containerd'],
};

/** Asks the running processes, not the files. */
async function running(cluster: TestCluster, versions: Record<string, string>): Promise<string[]> {
  const wrong: string[] = [];
  for (const { name: machine } of cluster.plan.machines)
    for (const [component, units] of Object.entries(UNITS))
      for (const unit of units) {
        const said = await cluster.root(`/proc/$(systemctl show -P MainPID ${unit})/exe --version`, machine);
        if (!said.includes(versions[component]!)) wrong.push(`${unit} on ${machine} is ${said.trim()}`);
      }
  return wrong;
}

/** Also prints the ledgers' pauses since the last call. Their length is a goal, so it decides nothing. */
async function nothingLost(cluster: TestCluster, name: string): Promise<string[]> {
  const wrong = await cluster.whenWell('run', 'drill-recovered', '--force');
  console.log(await cluster.program('pauses', [name, cluster.paths.sshConfig, ...MACHINES]));
  return [...wrong, ...(await verifyCommits(cluster, EXAMPLE))];
}
