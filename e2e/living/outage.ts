/**
 * Cuts the power of the machine that has an application, its database's primary, the leading operator, and the CSI sidecars.
 * The lab needs three machines, CloudNativePG, and GitOps.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { BookLab } from '../book/book-lab.ts';
import { figure } from '../book/figures.ts';
import { until } from '../book/trial.ts';
import { type Commit, longestPause, lostCommits, parseCommits } from './acknowledged.ts';

const APP = 'larder';
const INSTANCES = 3;

/** The machine that fails has a pod of each. */
const DEPLOYMENTS = [
  [APP, APP],
  ['cnpg-system', 'cnpg-controller-manager'],
  ['storage', 'sidecars'],
] as const;

/** On saturated processors, it takes several times as long as the book says. */
const OUTAGE_LIMIT_MS = 12 * 60_000;
/** After a machine's start, Ceph can warn of slow heartbeats for 15 minutes. */
const SETTLING = { timeout: 20 * 60_000, pause: 20_000 };

/** A request to `write` is answered once its row is committed, and its file is on the volume. */
const IMAGE = String.raw`cd "$(mktemp --directory)"; trap 'rm --recursive "$PWD"' EXIT
mkdir --parents site/cgi-bin opt
cp "$KFS_STATE"/mirror/busybox/*/amd64/busybox opt/
echo ${APP} > site/index.html
install -m 0755 /dev/stdin site/cgi-bin/write <<'END'
#!/bin/sh
row=$(PGCONNECT_TIMEOUT=3 psql "$DATABASE_URL" --quiet --tuples-only --no-align \
  --command='insert into commits default values returning id, extract(epoch from clock_timestamp())') &&
  echo "$row" > "/data/$row" && /opt/busybox sync "/data/$row" /data ||
  { printf 'Status: 500\r\n\r\n'; exit; }
printf 'Content-Type: text/plain\r\n\r\n%s\n' "$row"
END
tar --create --file=layer.tar --owner=0 --group=0 --mode=a+rX site opt
registry-crane mutate "registry.$KFS_DOMAIN:5000/postgresql:17" --append=layer.tar \
  --entrypoint=/opt/busybox,httpd,-f,-p,8080,-h,/site --tag=${APP}:1 --output=image.tar
registry-crane push image.tar "registry.$KFS_DOMAIN:5000/${APP}:1"`;

const TABLE = 'create table if not exists commits (id uuid primary key default gen_random_uuid())';

/** Ten requests, at most one a second. */
const WRITE = `visit '${APP}/cgi-bin/write?[1-10]' --rate 1/s --max-time 10 || true`;

export const pushImage = async (lab: BookLab): Promise<void> => void (await lab.shell(IMAGE));

export const settles = async (lab: BookLab): Promise<void> =>
  void (await until(() => lab.kfs('health'), lab.signal, SETTLING));

const inApp = (lab: BookLab, ...command: string[]): Promise<string> =>
  lab.kubectl('exec', `deployment/${APP}`, `--namespace=${APP}`, '--', ...command);

const write = async (lab: BookLab): Promise<Commit[]> => parseCommits((await lab.lines(WRITE)).join('\n'));

/** With the commands that `kfs app add` prints. */
export async function deployApp(lab: BookLab): Promise<void> {
  const image = `registry.${lab.plan.domain}:5000/${APP}:1`;
  const told = await lab.kfs('app', 'add', APP, '--image', image, '--volume', '--database');
  const [push] = /^git -C .*/m.exec(told) ?? [];
  if (!push) throw new Error(`no command deploys it:\n${told}`);
  // The push fails when the trial is repeated, because nothing is left to commit.
  await lab.shell(`${push} || true\ngitops sync`);
  await until(() => instancesOf(lab), lab.signal, SETTLING);
  await until(
    () => inApp(lab, 'sh', '-c', `psql "$DATABASE_URL" --command='${TABLE}'`),
    lab.signal,
    SETTLING,
  );
}

async function podsIn(lab: BookLab, namespace: string, ...selection: string[]) {
  const columns = '--output=custom-columns=:.metadata.name,:.spec.nodeName';
  const listed = await lab.kubectl(
    'get',
    'pods',
    `--namespace=${namespace}`,
    '--no-headers',
    columns,
    ...selection,
  );
  return [...listed.matchAll(/^(\S+) +(\S+)$/gm)].map(([, name, node]) => ({ name: name!, node: node! }));
}

/** Rejects unless all are ready. */
async function instancesOf(lab: BookLab) {
  const ready = `--for=jsonpath={.status.readyInstances}=${INSTANCES}`;
  await lab.kubectl('wait', 'clusters.postgresql.cnpg.io/db', `--namespace=${APP}`, ready, '--timeout=10s');
  return podsIn(lab, APP, '--selector=cnpg.io/podRole=instance');
}

/** One pod of each of the `DEPLOYMENTS` that has none on this node. */
async function strays(lab: BookLab, node: string) {
  const found = [];
  for (const [namespace, deployment] of DEPLOYMENTS) {
    const pods = (await podsIn(lab, namespace)).filter(({ name }) => name.startsWith(`${deployment}-`));
    if (pods.length === 0) throw new Error(`${namespace}/${deployment} has no pod`);
    if (pods.every(pod => pod.node !== node)) found.push({ namespace, name: pods[0]!.name });
  }
  return found;
}

/** Rejects while no pod has the operator's lease. */
async function leadingOperator(lab: BookLab) {
  const identity = '--output=jsonpath={.items[*].spec.holderIdentity}';
  const holder = await lab.kubectl('get', 'leases', '--namespace=cnpg-system', identity);
  const pod = (await podsIn(lab, 'cnpg-system')).find(({ name }) => holder.startsWith(`${name}_`));
  if (!pod) throw new Error(`the operator's lease belongs to no pod: ${holder}`);
  return pod;
}

async function nodeOfPrimary(lab: BookLab): Promise<string> {
  const pods = await podsIn(lab, APP, '--selector=cnpg.io/instanceRole=primary');
  if (pods.length !== 1) throw new Error(`the database has ${pods.length} primaries`);
  return pods[0]!.node;
}

/** Moves the other pods to the primary's node. */
export async function gather(lab: BookLab): Promise<void> {
  await settles(lab);
  const node = await nodeOfPrimary(lab);
  const others = lab.plan.machines.map(({ name }) => name).filter(name => name !== node);
  await lab.kubectl('cordon', ...others);
  try {
    for (const { namespace, name } of await strays(lab, node))
      await lab.kubectl('delete', 'pod', name, `--namespace=${namespace}`);
    for (const [namespace, name] of DEPLOYMENTS)
      await lab.kubectl(
        'rollout',
        'status',
        `deployment/${name}`,
        `--namespace=${namespace}`,
        '--timeout=8m',
      );
  } finally {
    await lab.kubectl('uncordon', ...others);
  }
  const leads = async () => {
    const leader = await leadingOperator(lab);
    if (leader.node === node) return;
    await lab.kubectl('delete', 'pod', leader.name, '--namespace=cnpg-system');
    throw new Error(`the operator leads from ${leader.node}`);
  };
  await until(leads, lab.signal, SETTLING);
  await settles(lab);
}

/** The machine stays off until the application has taken writes again. Then it returns, and all instances must have them. */
export async function outlivesItsMachine(lab: BookLab): Promise<string[]> {
  const node = await nodeOfPrimary(lab);
  const leader = await leadingOperator(lab);
  const elsewhere = [...(await strays(lab, node)), ...(leader.node === node ? [] : [leader])];
  if (elsewhere.length > 0) return elsewhere.map(({ name }) => `${name} isn't on ${node}`);
  const commits = await whileOff(lab, node);
  const text = `${node} lost its power. Writes paused for ${Math.round(longestPause(commits))} s.\n`;
  figure(lab.context.output, 'power-cut')(text);
  await settles(lab);
  const lacks = (place: string, ids: string[]) =>
    lostCommits(commits, ids).map(({ id }) => `${place} lacks the acknowledged write ${id}`);
  const files = parseCommits(await inApp(lab, 'sh', '-c', '/opt/busybox cat /data/*-*'));
  const wrong = lacks(
    'the volume',
    files.map(({ id }) => id),
  );
  for (const { name } of await until(() => instancesOf(lab), lab.signal, SETTLING)) {
    const psql = ['psql', 'app', '-Atc', 'select id from commits'];
    const rows = await lab.kubectl('exec', name, `--namespace=${APP}`, '-c', 'postgres', '--', ...psql);
    wrong.push(...lacks(name, rows.split('\n')));
  }
  return wrong;
}

/** The writes that were acknowledged before, during, and after the power cut. */
async function whileOff(lab: BookLab, node: string): Promise<Commit[]> {
  const commits: Commit[] = [];
  const untilItWrites = (timeout: number) => {
    const round = async () => {
      const written = await write(lab);
      commits.push(...written);
      if (written.length < 5) throw new Error(`${APP} has acknowledged only ${written.length} of 10 writes`);
    };
    return until(round, lab.signal, { timeout, pause: 0 });
  };
  await untilItWrites(5 * 60_000);
  try {
    const cut = sleep(5000).then(() => lab.lab.power(node, 'cut'));
    const [during] = await Promise.all([write(lab), cut]);
    commits.push(...during);
    await untilItWrites(OUTAGE_LIMIT_MS);
  } finally {
    await lab.lab.power(node, 'on');
  }
  return commits;
}
