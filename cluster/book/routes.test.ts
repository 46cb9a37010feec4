/** The routes of the real book, in the engine's order and without machines. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { assertNone } from '../../base/testing/assert-none.ts';
import { leavesOut } from '../../runner/book/left-out.ts';
import type { Step } from '../../runner/book/manifest.ts';
import { stepById } from '../../runner/book/order.ts';
import { isFeature, routeNamed } from '../../runner/book/routes.ts';
import { isComplete } from '../../runner/events.ts';
import { standingOf } from '../../runner/progress.ts';
import { assertDecided } from '../../runner/run/series/unplanned.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { alongRoute, isWhole } from '../in-lab/checkpoints/chapters.ts';
import { CLUSTER_RULES } from '../plan/for-runner.ts';
import type { Plan } from '../plan/plan.ts';
import { undecidedIn } from '../plan/safeguards.ts';
import { builtWith, manifest, stepsIn } from '../testing/book.ts';
import { ALL, alerts, applications, backup, lab, machine, testPlan } from '../testing/plan.ts';
import { Simulation } from '../testing/simulation.ts';

const plan = lab({ backup, alerts, applications });

function standing({ core }: Simulation, name: string) {
  const cells = Map.groupBy(core.cells().all(), ({ step }) => step);
  return standingOf(
    manifest,
    id => cells.get(id) ?? [],
    { lab: true, undecided: undecidedIn(core.book.plan as Plan) },
    routeNamed(manifest, name),
  );
}

for (const names of [
  ['core', 'home-server', 'everything'],
  ['core', 'everything'],
  ['see-it-work', 'core', 'home-server'],
  ['see-it-work', 'home-server'],
  ['home-server'],
  ['everything'],
])
  test(`each step has what it needs, and runs once, on ${names.join(', then ')}`, async () => {
    // With its fields, the shortest route would already go on.
    let cluster = new Simulation(manifest, lab());
    const ran: string[] = [];
    for (const route of names.map(name => routeNamed(manifest, name))) {
      cluster = cluster.under(route.ending ? (cluster.core.book.plan as Plan) : plan);
      assert.ok(standing(cluster, route.name).next, route.name);
      await cluster.run({ what: [], route: route.name });
      ran.push(...cluster.ran);
      const { next, leftMs } = standing(cluster, route.name);
      assert.deepEqual([cluster.refusals, next, leftMs], [[], null, 0], route.name);
    }
    assert.deepEqual(ran, [...new Set(ran)]);
  });

test('a short route has its goal, and neither drills nor lessons that it can do without', () => {
  const [quick, home] = [routeNamed(manifest, 'see-it-work'), routeNamed(manifest, 'home-server')];
  assert.equal(quick.steps.at(-1), 'node-by-name');
  const { page, anchor } = quick.ending!;
  const ending = readFileSync(`${CHECKOUT}/content/docs/${page}.mdx`, 'utf8');
  assert.match(ending, new RegExp(`^## ${anchor.replaceAll('-', ' ')}$`, 'im'));
  for (const id of ['control-kubectl', 'control-audit', 'etcd-client', 'node-proxy', 'node-dns'])
    assert.ok(quick.steps.includes(id), `kfs trace needs ${id}`);
  for (const id of ['apps-news', 'backup-first', 'alerts-timer']) assert.ok(home.steps.includes(id), id);
  for (const page of ['renewal', 'upgrades', 'restoring-everything', 'the-year'])
    assert.ok(home.pages.includes(`living-with-it/${page}`), page);
  const left = 'etcd-power-cut ceph-crush backup-power-cut apps-hello gitops-first scale-gone away-services';
  assertNone(left.split(' '), id => [...quick.steps, ...home.steps].includes(id));
});

test('the core course goes without Ceph, drills, and depth to the trace, and then to three exercises', () => {
  const [core, quick] = [routeNamed(manifest, 'core'), routeNamed(manifest, 'see-it-work')];
  const names = core.pages.map(slug => slug.split('/')[1]!);
  assert.deepEqual(
    [names[0], ...names.slice(-2)],
    ['prerequisites', 'how-kubernetes-works', 'node-exercises'],
  );
  for (const name of ['ceph', 'software', 'hardware', 'os-network', 'etcd-members', 'etcd-exercises'])
    assert.ok(!names.includes(name), name);
  const steps = [...core.steps, ...quick.steps].map(id => stepById(manifest, id));
  assert.deepEqual(
    steps.filter(({ drill, chapter }) => drill || chapter === 'one-machine/ceph'),
    [],
  );
  for (const id of ['etcd-revisions', 'etcd-join', 'node-build']) assert.ok(core.steps.includes(id), id);
  assert.equal(steps.filter(({ exercise }) => exercise?.role === 'fault').length, 3);
});

test("the lab can save a chapter's end on the core course, although Ceph hasn't run", async () => {
  const cluster = new Simulation(manifest, lab({ applications }));
  await cluster.run({ what: [], route: 'core', to: 'one-machine/control-plane' });
  const runner = { manifest: () => manifest, cells: () => cluster.core.cells().all() };
  const [way] = alongRoute(manifest, routeNamed(manifest, 'core'));
  const last = cluster.ran.at(-1)!.split(' ')[0]!;
  assert.deepEqual([isWhole(runner, last, way), isWhole(runner, last, manifest)], [true, false]);
});

test("the lab's route begins with its own time, and not with the time to read its pages", () => {
  const { leftMs } = standing(new Simulation(manifest, plan), 'see-it-work');
  const { allowMs } = routeNamed(manifest, 'see-it-work');
  assert.ok(leftMs <= allowMs && leftMs > 0.9 * allowMs, String(leftMs));
});

test("a home server isn't finished without backups and alerts, unless the plan says none", async () => {
  const route = routeNamed(manifest, 'home-server');
  const bare = { ...plan, backup: undefined, alerts: undefined };
  const cluster = await builtWith(bare, { route: route.name });
  const { next } = standing(cluster, route.name);
  assert.deepEqual([next?.chapter, next?.lacks], ['living-with-it/backups', 'backup']);
  assert.throws(() => assertDecided(route, bare, CLUSTER_RULES.fields), {
    next: /`backup: none`.*^ {2}target: .*^alerts:$/ms,
  });

  const declined: Plan = { ...bare, declined: ['backup', 'alerts'] };
  assert.equal(standing(cluster.under(declined), route.name).next, null);
  assert.doesNotThrow(() => assertDecided(route, declined, CLUSTER_RULES.fields));
});

test('a chapter whose field is missing fails with the lines to add', async () => {
  const cluster = new Simulation(manifest, testPlan(ALL));
  const fields = {
    ...{ backups: 'backup', alerts: 'alerts', applications: 'applications', operators: 'operators' },
    ...{ gitops: 'gitops', metrics: 'metrics', 'public-certificates': ' {2}public', restoring: 'backup' },
  };
  for (const [chapter, field] of Object.entries(fields))
    await assert.rejects(
      cluster.run({ what: [`living-with-it/${chapter}`] }),
      { next: new RegExp(`^${field}:`, 'm') },
      chapter,
    );
});

const FIELDS: Record<string, Partial<Plan>> = {
  operators: { operators: ['cloudnative-pg'] },
  metrics: { metrics: { days: 30, gibibytes: 4 } as Plan['metrics'] },
  gitops: {
    gitops: { repository: 'ssh://git@10.0.0.2/apps', hostKey: 'key', branch: 'main', namespaces: ['a'] },
  },
  'applications.public': {
    applications: { ...plan.applications!, public: { domain: 'example.test', provider: 'x' } as never },
  },
  'network.devices': { network: { ...plan.network, devices: '10.77.0.100-10.77.0.199' } },
};
const everyField: Plan = Object.assign({}, plan, ...Object.values(FIELDS));
const teaches = (step: Step) => leavesOut('route', step);

/** The required steps with this condition that aren't done. */
const openFor = ({ core }: Simulation, condition: string) =>
  core
    .cells()
    .all()
    .filter(({ step, status }) => {
      const one = stepById(manifest, step);
      return isFeature(one) && one.when!.includes(condition) && !isComplete(status);
    })
    .map(({ step }) => step);

test('a field of the plan and one run give a home server that feature, without its lessons', async () => {
  const route = { what: [], route: 'home-server' };
  const server = await builtWith(plan, route);
  for (const [field, lines] of Object.entries(FIELDS)) {
    const cluster = server.under({ ...plan, ...lines });
    assert.notDeepEqual(openFor(cluster, field), [], field);
    await cluster.run(route);
    assert.deepEqual(
      [cluster.refusals, openFor(cluster, field), stepsIn(cluster.ran).filter(teaches)],
      [[], [], []],
      field,
    );
  }
});

test('the shortest route goes on as far as a field of the plan needs, and no further without one', async () => {
  const route = { what: [], route: 'see-it-work' };
  const quick = await builtWith(lab(), route);
  assert.equal(stepsIn(quick.ran).at(-1)!.id, 'node-by-name');
  const cluster = quick.under(everyField);
  await cluster.run(route);
  const open = ['applications', 'backup', 'alerts', ...Object.keys(FIELDS)].flatMap(field =>
    openFor(cluster, field),
  );
  assert.deepEqual([cluster.refusals, open, stepsIn(cluster.ran).filter(teaches)], [[], [], []]);
});

test('the shortest route ends before the network policies only in the lab', async () => {
  const route = { what: [], route: 'see-it-work' };
  const protections = async (plan: Plan) =>
    stepsIn((await builtWith(plan, route)).ran).flatMap(({ id }) => (id.endsWith('-policies') ? [id] : []));
  assert.deepEqual(await protections(lab()), []);
  assert.deepEqual(await protections(testPlan(ALL)), ['node-policies', 'node-default-policies']);
});

test("a plan without the lessons' sites runs nothing that needs them, and no lesson commits", async () => {
  const ranUnder = async (plan: Plan) => {
    const cluster = new Simulation(manifest, plan);
    await cluster.run({ what: [] });
    assert.deepEqual(cluster.refusals, []);
    const uses = /^(apps-(hello|news)|lessons-only)|namespace=(hello|news|feeds)\b/m;
    return stepsIn(cluster.ran).filter(({ id, text }) => uses.test(`${id}\n${text}`));
  };
  assert.deepEqual(await ranUnder(everyField), []);
  const applications = { ...plan.applications!, sites: [{ name: 'news', namespace: 'news' }] };
  const ran = await ranUnder({
    ...plan,
    applications,
    gitops: { ...everyField.gitops!, namespaces: ['feeds'] },
  });
  for (const id of ['apps-news', 'gitops-clone']) assert.ok(ran.includes(stepById(manifest, id)), id);
});

test('no required step of any chapter needs a lesson or a drill', async () => {
  const cluster = new Simulation(manifest, { ...everyField, machines: [machine(1), machine(2), machine(3)] });
  const required = cluster.core.book.cells().filter(({ step }) => !teaches(stepById(manifest, step)));
  await cluster.run({ what: [], cells: required });
  const open = required.filter(cell => !isComplete(cluster.core.cells().cell(cell)!.status));
  assert.deepEqual([cluster.refusals, open], [[], []]);
});
