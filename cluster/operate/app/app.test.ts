import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { parseAllDocuments } from 'yaml';
import { compileBook } from '../../../runner/book/compile.ts';
import { CHECKOUT, statePaths } from '../../../runner/state.ts';
import { testFolder } from '../../../software/testing/folder.ts';
import { loadPlan, parsePlan } from '../../plan/load.ts';
import { ONE, THREE } from '../../plan/testing/plans.ts';
import { Simulation } from '../../testing/simulation.ts';
import { operatorOf } from '../procedure/testing/operator.ts';
import { addApp } from './add.ts';
import { manifestsOf, type Workload } from './manifests.ts';
import { planRemoval } from './remove.ts';
import { cloneOf, type Means } from './sites.ts';

const APPLICATIONS = 'applications: { door: 192.0.2.200, addresses: 192.0.2.201-192.0.2.219 }\n';
const PLAN = `${ONE}${APPLICATIONS}backup: { target: "rest:http://nas/home" }
gitops:
  repository: ssh://git@nas/apps.git
  hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI${'A'.repeat(43)}
`;
const WANTED = { image: 'pantry:1', port: 3000 };
const planOf = (text: string) => parsePlan(text, 'plan').plan!;
const finished = new Simulation(await compileBook(CHECKOUT), planOf(PLAN));
await finished.run({ what: [], route: 'home-server' });

/** A finished cluster. `log` has its steps and commands, and `open` is what a new command starts with. */
function clusterOf(t: TestContext, text = PLAN) {
  const paths = statePaths(testFolder(t));
  writeFileSync(paths.plan, text);
  mkdirSync(join(cloneOf(paths), '.git'), { recursive: true });
  let cluster = finished.under(planOf(text));
  const log: string[] = [];
  const open = (): Means => ({
    ...{ paths, plan: loadPlan(paths.plan) },
    setPlan: plan => {
      cluster = cluster.under(plan);
    },
    runner: {
      ...operatorOf(cluster).runner,
      cells: () => cluster.core.cells().all(),
    },
    run: async selection => {
      const results = await cluster.run(selection);
      log.push(...results.map(({ step }) => step));
      return { results, stopped: false };
    },
    program: async (...words) => String(log.push(words.join(' '))),
  });
  const stale = () =>
    open()
      .runner.cells()
      .filter(({ status }) => status === 'stale');
  return { paths, log, open, stale, planText: () => readFileSync(paths.plan, 'utf8') };
}

test("adding runs the steps of the sites and no others, also after an interruption, and keeps the reader's files", async t => {
  const { log, open, stale, planText } = clusterOf(t);
  const stopped = await addApp(
    { ...open(), run: async () => ({ results: [], stopped: true }) },
    'pantry',
    WANTED,
  );
  assert.ok(stopped.obstacle && !existsSync(stopped.folder));
  const text = planText();
  assert.deepEqual(open().plan.gitops!.namespaces, ['pantry']);

  const { obstacle, folder, kept } = await addApp(open(), 'pantry', WANTED);
  assert.deepEqual([obstacle, kept, stale(), planText()], [undefined, false, [], text]);
  for (const id of ['apps-door', 'apps-certificate', 'apps-names', 'gitops-rights', 'backup-keys'])
    assert.ok(log.includes(id), id);
  assert.ok(log.length < 12, log.join());

  writeFileSync(join(folder, 'pantry.yaml'), 'mine');
  log.length = 0;
  assert.ok((await addApp(open(), 'pantry', WANTED)).kept);
  assert.deepEqual([readFileSync(join(folder, 'pantry.yaml'), 'utf8'), log], ['mine', ['backup-keys']]);
});

test('a taken name or a missing feature is refused before anything changes', async t => {
  const refusals: [string, RegExp, string?][] = [
    ...['kube-system', 'news', 'feeds', 'metrics', 'front-door', 'cnpg-system'].map(
      (name): [string, RegExp] => [name, /belongs to/],
    ),
    ['n1', /name of a machine/],
    ['true', /reads `true` as/],
    ['shop', /in the namespace mall/, PLAN.replace('219', '219, sites: [{ name: shop, namespace: mall }]')],
    ['pantry', /addresses for applications/, ONE],
  ];
  for (const [name, message, text = PLAN] of refusals) {
    const { open, log, planText } = clusterOf(t, text);
    await assert.rejects(addApp(open(), name, WANTED), { message }, name);
    assert.deepEqual([planText(), log], [text, []]);
  }
  const withDatabase = (text: string) =>
    addApp(clusterOf(t, text).open(), 'a', { ...WANTED, database: true });
  await assert.rejects(withDatabase(PLAN), { next: /^operators: /m });
  await assert.rejects(withDatabase(`${PLAN}operators: [cloudnative-pg]`), /the cluster doesn't yet/);
});

test('removing deletes the namespace last, and only after Flux has let go of it', async t => {
  const { log, open, stale, planText } = clusterOf(t);
  const { folder } = await addApp(open(), 'pantry', WANTED);
  let isPushed = false;
  const items = ['block', 'block-kept', 'nas'].map(name => ({
    metadata: { name },
    spec: { storageClassName: name },
  }));
  const kubectl = async (words: string[]) => {
    if (words[0] !== 'get') return String(log.push(words.slice(0, 2).join(' ')));
    if (words[1] === 'pvc') return JSON.stringify({ items });
    return isPushed && log.includes('gitops sync')
      ? 'pantry-2_a__Service'
      : 'pantry_db_postgresql.cnpg.io_Cluster';
  };
  const remove = async (name = 'pantry') => {
    log.length = 0;
    return (await planRemoval(open(), kubectl, name)).run();
  };
  await assert.rejects(remove('storage'), /belongs to the cluster/);
  await assert.rejects(remove(), { next: /rm -r apps\/pantry/ });
  rmSync(folder, { recursive: true });
  await assert.rejects(remove(), /Flux still deploys/);
  assert.match(planText(), /pantry/);

  isPushed = true;
  assert.deepEqual((await planRemoval(open(), kubectl, 'pantry')).claims, [
    { name: 'block', inTrash: true, retained: false },
    { name: 'block-kept', inTrash: false, retained: true },
    { name: 'nas', inTrash: false, retained: false },
  ]);
  assert.equal(await remove(), undefined);
  assert.match(
    log.join(),
    /^annotate Cluster.postgresql.cnpg.io,gitops sync,.*apps-door,.*delete namespace$/,
  );
  assert.deepEqual([open().plan, stale()], [planOf(PLAN), []]);
});

test('pods without a volume spread over the machines, and a volume has one writer', () => {
  const specs = (text: string, more: Partial<Workload>) =>
    Object.fromEntries(
      parseAllDocuments(manifestsOf('pantry', { ...WANTED, ...more }, planOf(text + APPLICATIONS)))
        .map(document => (document.errors[0] ? assert.fail(document.errors[0]) : document.toJS()))
        .map(({ kind, spec }) => [kind, spec]),
    );
  const plain = specs(THREE, {});
  assert.deepEqual(Object.keys(plain), ['Deployment', 'Service', 'HTTPRoute', 'NetworkPolicy']);
  assert.equal(plain.Deployment.replicas, 2);
  assert.equal(plain.Deployment.template.spec.topologySpreadConstraints.length, 1);
  assert.equal(plain.Deployment.template.spec.securityContext.runAsNonRoot, true);

  const { Deployment, PersistentVolumeClaim, Cluster } = specs(THREE, { volume: '/data', database: 'pg' });
  assert.deepEqual(
    [Deployment.replicas, Deployment.strategy.type, PersistentVolumeClaim.accessModes, Cluster.instances],
    [1, 'Recreate', ['ReadWriteOncePod'], 3],
  );
  assert.ok(Cluster.resources.requests.memory);
  assert.equal(Cluster.affinity.podAntiAffinityType, 'required');
  assert.equal(Deployment.template.spec.tolerations[0].tolerationSeconds, 10);
  const alone = specs(ONE, { database: 'pg', root: true });
  assert.deepEqual(
    [alone.Deployment.replicas, alone.Cluster.instances, alone.Cluster.enablePDB],
    [1, 1, false],
  );
});
