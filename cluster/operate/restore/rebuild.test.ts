/** The real book and the engine's order, without machines. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertNone } from '../../../base/testing/assert-none.ts';
import { fillSteps } from '../../known-steps.ts';
import type { Role } from '../../plan/plan.ts';
import { among, idOf, manifest, onAll, stepsIn } from '../../testing/book.ts';
import { ALL, alerts, applications, backup, testPlan } from '../../testing/plan.ts';
import { Simulation } from '../../testing/simulation.ts';
import { unsaved } from '../procedure/run.ts';
import { operatorOf } from '../procedure/testing/operator.ts';
import { hasUsedOldKeys, rebuild as stageOf } from './rebuild.ts';

const rebuild = (...given: Parameters<typeof stageOf>) => stageOf(...given).run();

const planOf = (...roles: Role[][]) => ({ ...testPlan(...roles), backup, alerts });
const FILL = fillSteps(manifest.procedures!['restore-etcd']!);

for (const plan of [planOf(ALL), planOf(ALL, ALL, ALL, ['node'])]) {
  test(`${plan.machines.length} blank machines get data before pods, and backups last`, async () => {
    const cluster = new Simulation(manifest, plan);
    const progress = unsaved();
    const operator = operatorOf(cluster);
    assert.equal(await rebuild(operator, progress), undefined);
    assert.deepEqual(cluster.refusals, []);
    const ran = operator.asked.map(idOf);
    const order = [
      ...['restore-blank', 'os-install', 'storage-apart', 'storage-driver-pool', 'restore-pods-stop'],
      ...['restore-volumes', 'restore-etcd-members', 'restore-people', 'restore-api-start'],
      ...['restore-kubelets', 'backup-envelope', 'backup-unit', 'alerts-timer'],
    ];
    assert.deepEqual([...new Set(ran.filter(id => order.includes(id)))], order);
    assertNone(stepsIn(operator.asked), ({ example, drill, lesson }) => example || drill || lesson);
    assert.deepEqual(stageOf(operator, progress).cells(), []);
    assert.ok(hasUsedOldKeys(operator, progress));
  });
}

test('the machines get what the front door needs of them, after data and alerts, and no application is touched', async () => {
  const operator = operatorOf(new Simulation(manifest, { ...planOf(ALL, ALL, ALL), applications }));
  assert.equal(await rebuild(operator, unsaved()), undefined);
  const later = operator.asked.slice(operator.asked.findLastIndex(cell => cell.startsWith('alerts-timer')));
  for (const id of ['apps-speakers-firewall', 'apps-certificate-status', 'apps-names'])
    assertNone(onAll(id), cell => !later.includes(cell));
  assertNone(operator.asked.map(idOf), id => /^apps-(hello|news|drill|conformance)/.test(id));
});

test("the backup's login key looks for the old cluster, and is then replaced once", async () => {
  const [operator, progress] = [operatorOf(new Simulation(manifest, planOf(ALL))), unsaved()];
  const forgetLoginKey = () => void operator.asked.push('forget');
  for (const failing of ['restore-blank', 'renew-issue', 'restore-volumes', undefined]) {
    operator.failing = failing;
    await rebuild(operator, progress, { forgetLoginKey });
  }
  const order = operator.asked.map(idOf).filter(id => ['restore-blank', 'forget', 'trust-ssh'].includes(id));
  assert.deepEqual(order, ['restore-blank', 'forget', 'restore-blank', 'trust-ssh']);
});

test('a rehearsal starts no timer for backups or alerts', async () => {
  const operator = operatorOf(new Simulation(manifest, planOf(ALL)));
  assert.equal(await rebuild(operator, unsaved(), { rehearsal: true }), undefined);
  const ran = operator.asked.map(idOf);
  assert.ok(ran.includes('restore-ready'));
  assertNone(ran, id => /^(backup-(unit|timer|first|keys|software)|alerts-)/.test(id));
});

test('after a failure at any step of the restore, the next call goes on there, and repeats nothing', async () => {
  const progress = unsaved();
  const operator = operatorOf(new Simulation(manifest, planOf(ALL)));
  for (const id of FILL.filter(one => one.startsWith('restore-'))) {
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
  assert.deepEqual([...new Set(operator.asked.map(idOf).filter(id => order.includes(id)))], order);
  const withNewKeys = fillSteps(manifest.procedures!['restore-etcd']!, true);
  assert.deepEqual(among(withNewKeys, ...FILL), FILL);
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
