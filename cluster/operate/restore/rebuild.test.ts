/** The real book and the engine's order, without machines. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compileBook } from '../../../runner/book/compile.ts';
import { CHECKOUT } from '../../../runner/state.ts';
import { fillSteps } from '../../known-steps.ts';
import type { Plan, Role } from '../../plan/plan.ts';
import { testPlan } from '../../testing/plan.ts';
import { Simulation } from '../../testing/simulation.ts';
import { unsaved } from '../procedure/run.ts';
import { operatorOf } from '../procedure/testing/operator.ts';
import { hasUsedOldKeys, rebuild as stageOf } from './rebuild.ts';

const rebuild = (...given: Parameters<typeof stageOf>) => stageOf(...given).run();

const ALL: Role[] = ['etcd', 'control', 'storage', 'node'];
const manifest = await compileBook(CHECKOUT);

const planOf = (...roles: Role[][]): Plan => ({
  ...testPlan(...roles),
  backup: { target: 'rest:http://10.0.0.2/lab', hour: 3 },
  alerts: { server: 'http://10.0.0.2/lab', hour: 8 },
});

const stepsIn = (cells: string[]) => cells.map(cell => cell.split(' ')[0]!);

for (const plan of [planOf(ALL), planOf(ALL, ALL, ALL, ['node'])]) {
  test(`${plan.machines.length} blank machines get data before pods, and backups last`, async () => {
    const cluster = new Simulation(manifest, plan);
    const progress = unsaved();
    const operator = operatorOf(cluster);
    assert.equal(await rebuild(operator, progress), undefined);
    assert.deepEqual(cluster.refusals, []);
    const ran = stepsIn(operator.asked);
    const order = [
      ...['restore-blank', 'os-install', 'storage-apart', 'storage-driver-pool', 'restore-pods-stop'],
      ...['restore-volumes', 'restore-etcd-members', 'restore-people', 'restore-api-start'],
      ...['restore-kubelets', 'backup-envelope', 'backup-unit', 'alerts-timer'],
    ];
    assert.deepEqual([...new Set(ran.filter(id => order.includes(id)))], order);
    const optional = ran
      .map(id => cluster.core.step(id))
      .filter(one => one.example || one.drill || one.lesson);
    assert.deepEqual(optional, []);
    assert.deepEqual(stageOf(operator, progress).cells(), []);
    assert.ok(hasUsedOldKeys(operator, progress));
  });
}

test('the machines get what the front door needs of them, after data and alerts, and no application is touched', async () => {
  const applications = { door: '10.0.0.210', addresses: '10.0.0.211-10.0.0.219', sites: [] };
  const operator = operatorOf(new Simulation(manifest, { ...planOf(ALL, ALL, ALL), applications }));
  assert.equal(await rebuild(operator, unsaved()), undefined);
  const later = operator.asked.slice(operator.asked.findLastIndex(cell => cell.startsWith('alerts-timer')));
  for (const id of ['apps-speakers-firewall', 'apps-certificate-status', 'apps-names'])
    for (const name of ['n1', 'n2', 'n3']) assert.ok(later.includes(`${id} ${name}`), `${id} ${name}`);
  assert.deepEqual(
    stepsIn(operator.asked).filter(id => /^apps-(hello|news|drill|conformance)/.test(id)),
    [],
  );
});

test("the backup's login key looks for the old cluster, and is then replaced once", async () => {
  const [operator, progress] = [operatorOf(new Simulation(manifest, planOf(ALL))), unsaved()];
  const forgetLoginKey = () => void operator.asked.push('forget');
  for (const failing of ['restore-blank', 'renew-issue', 'restore-volumes', undefined]) {
    operator.failing = failing;
    await rebuild(operator, progress, { forgetLoginKey });
  }
  const order = stepsIn(operator.asked).filter(id => ['restore-blank', 'forget', 'trust-ssh'].includes(id));
  assert.deepEqual(order, ['restore-blank', 'forget', 'restore-blank', 'trust-ssh']);
});

test('a rehearsal starts no timer for backups or alerts', async () => {
  const operator = operatorOf(new Simulation(manifest, planOf(ALL)));
  assert.equal(await rebuild(operator, unsaved(), { rehearsal: true }), undefined);
  const ran = stepsIn(operator.asked);
  assert.ok(ran.includes('restore-ready'));
  assert.deepEqual(
    ran.filter(id => /^(backup-(unit|timer|first|keys|software)|alerts-)/.test(id)),
    [],
  );
});

test('after a failure at any step of the restore, the next call goes on there, and repeats nothing', async () => {
  const progress = unsaved();
  const operator = operatorOf(new Simulation(manifest, planOf(ALL)));
  for (const id of fillSteps(manifest.procedures!['restore-etcd']!).filter(one =>
    one.startsWith('restore-'),
  )) {
    operator.failing = id;
    assert.equal((await rebuild(operator, progress))?.cell?.step, id);
  }
  operator.failing = undefined;
  assert.equal(await rebuild(operator, progress), undefined);
  const own = operator.asked.filter(cell => cell.startsWith('restore-'));
  assert.deepEqual(own, [...new Set(own)]);
});

test("afterwards, the examples and the keys' first backup are skipped, and a machine can join", async () => {
  const cluster = new Simulation(manifest, planOf(ALL, ALL, ALL));
  await rebuild(operatorOf(cluster), unsaved());
  for (const step of ['proof-shop', 'trust-restore-drill'])
    assert.equal(cluster.core.cells().cell({ step, subject: 'workstation' })?.status, 'skipped');
  const grown = cluster.under(planOf(ALL, ALL, ALL, ['storage', 'node']));
  assert.equal(await grown.join(['n4']), undefined);
  assert.ok(grown.ran.includes('node-kubelet n4'));
});

test('with new keys, the root is put away, and no backup is taken before the target has changed', async () => {
  const cluster = new Simulation(manifest, planOf(ALL, ALL, ALL));
  const [operator, progress] = [operatorOf(cluster), unsaved()];
  const changeTarget = async () => void operator.asked.push('target');
  assert.equal(await rebuild(operator, progress, { changeTarget }), undefined);
  assert.deepEqual([cluster.refusals, hasUsedOldKeys(operator, progress)], [[], false]);
  const order = [
    ...[
      'restore-blank',
      'theft-forget',
      'trust-root',
      'trust-root-offline',
      'os-install',
      'theft-read-secrets',
    ],
    ...[
      'restore-api-start',
      'theft-objects',
      'restore-kubelets',
      'theft-write-secrets',
      'theft-old-key',
      'target',
    ],
    ...['theft-passphrase', 'backup-repository', 'backup-envelope', 'backup-timer'],
  ];
  assert.deepEqual([...new Set(stepsIn(operator.asked).filter(id => order.includes(id)))], order);
  const usual = fillSteps(manifest.procedures!['restore-etcd']!);
  assert.deepEqual(
    fillSteps(manifest.procedures!['restore-etcd']!, true).filter(id => usual.includes(id)),
    usual,
  );
});

test('each attempt looks for the old cluster again, until a new machine could be the one that responds', async () => {
  const [operator, progress] = [operatorOf(new Simulation(manifest, planOf(ALL))), unsaved()];
  const { run } = operator;
  const firstAfter = async (step: string) => {
    operator.run = (selection, mode) =>
      selection.what.length > 0
        ? run(selection, mode)
        : run({ ...selection, to: step }, mode).then(round => ({ ...round, stopped: true }));
    await rebuild(operator, progress);
    return stageOf(operator, progress).cells()[0]?.step;
  };
  assert.equal(await firstAfter('software-build'), 'restore-blank');
  assert.notEqual(await firstAfter('os-config'), 'restore-blank');
});
