/** The real book's procedures, without machines. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertNone } from '../../../base/testing/assert-none.ts';
import { tempFolder } from '../../../base/testing/temp-folder.ts';
import { NEVER_STARTED } from '../../../runner/run/attempt/never-started.ts';
import { statePaths } from '../../../runner/state.ts';
import { METRICS_DEFAULTS } from '../../features/metrics.ts';
import { isWhole } from '../../in-lab/checkpoints/chapters.ts';
import { catalogue } from '../../pki/catalogue.ts';
import { builtWith, edition, idOf, manifest, stepsIn } from '../../testing/book.ts';
import { ALL, alerts, applications, backup, testPlan } from '../../testing/plan.ts';
import { Simulation } from '../../testing/simulation.ts';
import { stepsThatDeliver } from '../testing/delivering.ts';
import { ProcedureProgress } from './progress.ts';
import { needsUpgrade, runProcedure, stepsOf, unsaved } from './run.ts';
import { operatorOf } from './testing/operator.ts';

const three = { ...testPlan(ALL, ALL, ALL), applications, backup, alerts, metrics: METRICS_DEFAULTS };
const finished = await builtWith(three);

test('no run of the book, a part, or a page includes a step that must be asked for', async () => {
  const asked = manifest.steps.filter(step => step.asked);
  assert.ok(asked.some(({ id }) => id === 'restore-etcd-members'));
  const cluster = finished.under(three);
  await cluster.run({ what: ['living-with-it', ...asked.map(({ page }) => page)], drills: true });
  assertNone(stepsIn([...finished.ran, ...cluster.ran]), ({ asked }) => asked);
});

test("the lab saves a chapter's end, unless such a step has changed the cluster", async () => {
  const cluster = await builtWith(testPlan(ALL), { to: 'one-machine/etcd', drills: true });
  const { runner } = operatorOf(cluster);
  assert.equal(isWhole(runner, 'etcd-power-cut'), true);
  await cluster.run({ what: ['restore-etcd-stop'] });
  assert.equal(isWhole(runner, 'etcd-power-cut'), false);
});

for (const name of ['restore-etcd', 'renew', 'replace-disk', 'shutdown']) {
  test(`the engine accepts each step of ${name}, in the order of the list`, async () => {
    const operator = operatorOf(finished.under(three));
    assert.equal(await runProcedure(operator, stepsOf(operator, name), unsaved()), undefined);
    assert.deepEqual([...new Set(operator.asked.map(idOf))], manifest.procedures![name]);
  });
}

// kfs upgrade refuses a machine with a certificate that expires soon, so the renewal must get that far without it.
test('after an update of the book, a renewal reaches all machines before it asks for an upgrade', async () => {
  const operator = operatorOf(finished.under(three, edition(['node-token'])));
  const obstacle = (await runProcedure(operator, stepsOf(operator, 'renew'), unsaved()))!;
  assert.equal(obstacle.cell?.step, 'node-metrics');
  for (const id of ['control-keys', 'node-keys', 'apps-certificate-status'])
    assert.ok(operator.asked.includes(`${id} n3`), id);
  assert.equal(needsUpgrade(operator, obstacle), true);
  assert.equal(needsUpgrade(operatorOf(finished), obstacle), false);
});

test('a run that Ctrl-C left before its start is made up for in the same command', async () => {
  const operator = operatorOf(finished.under(three));
  const { run } = operator;
  const left = { step: 'shutdown-all', subject: 'workstation', run: '', durationMs: 0, ...NEVER_STARTED };
  operator.run = async () => {
    operator.run = run;
    return { results: [left], stopped: false };
  };
  assert.equal(await runProcedure(operator, stepsOf(operator, 'shutdown'), unsaved()), undefined);
  assert.deepEqual(operator.asked, ['shutdown-all workstation']);
});

test("a machine that is down and lacks the unit doesn't keep the others from shutting down", async () => {
  const operator = operatorOf(new Simulation(manifest, three));
  assert.equal(await runProcedure(operator, stepsOf(operator, 'shutdown'), unsaved()), undefined);
});

test('a new disk in one machine runs nothing for the others', async () => {
  const operator = operatorOf(finished.under(three));
  await runProcedure(operator, stepsOf(operator, 'replace-disk'), unsaved(), ['n2']);
  assert.deepEqual(new Set(operator.asked.map(cell => cell.split(' ')[1])), new Set(['n2', 'workstation']));
});

test("a renewal has every step that delivers a certificate, but none that the reader hasn't reached", async () => {
  const leaves = catalogue(three).filter(entry => entry.kind === 'certificate' && !entry.authority);
  const files = leaves.map(({ file }) => `${file}.crt`);
  const delivering = stepsThatDeliver(manifest, files);
  assert.ok(delivering.length > 4);
  for (const { id } of delivering) assert.ok(manifest.procedures!.renew!.includes(id), id);

  const operator = operatorOf(await builtWith(three, { to: 'etcd-client' }));
  assert.equal(await runProcedure(operator, stepsOf(operator, 'renew'), unsaved()), undefined);
  assert.ok(operator.asked.includes('etcd-keys n1'));
  assert.ok(!operator.asked.includes('control-keys n1'));
});

test('an interrupted procedure goes on only within a day, and only with the same backup or machine', t => {
  const paths = statePaths(tempFolder(t));
  const open = () => new ProcedureProgress(paths, 'restore-etcd');
  open().begin('abc').add('restore-etcd-needed n1');
  const goesOn = (about: string, hours: number) =>
    open()
      .begin(about, Date.now() + hours * 3_600_000)
      .has('restore-etcd-needed n1');
  assert.deepEqual([goesOn('abc', 23), goesOn('abc', 25), goesOn('other', 0)], [true, false, false]);
  open().finish();
  assert.equal(goesOn('abc', 0), false);
});
