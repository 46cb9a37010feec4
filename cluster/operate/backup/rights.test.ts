/** A script that uses its own certificate must not start before the API server knows its rights. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compileBook } from '../../../runner/book/compile.ts';
import { keyOf } from '../../../runner/run/cells/subjects.ts';
import { CHECKOUT } from '../../../runner/state.ts';
import type { Plan } from '../../plan/plan.ts';
import { Simulation } from '../../testing/simulation.ts';
import { unsaved } from '../procedure/run.ts';
import { operatorOf } from '../procedure/testing/operator.ts';
import { rebuild } from '../restore/rebuild.ts';
import { among, planOf } from '../upgrade/testing/cluster.ts';
import { workOf } from '../upgrade/work.ts';

const manifest = await compileBook(CHECKOUT);
const plan: Plan = {
  ...planOf(),
  machines: planOf().machines.slice(0, 1),
  backup: { target: 'rest:http://10.0.0.2/lab', hour: 3 },
  alerts: { server: 'http://10.0.0.2/lab', hour: 8 },
};
const ORDER = ['backup-rights', 'backup-raw', 'backup-tree', 'alerts-rights', 'alerts-pods'];
const onFirst = (ids: string[]) => ids.map(id => `${id} n1`);

test('an upgrade grants the rights before it replaces the scripts', async () => {
  const steps = manifest.steps
    .filter(({ id }) => !['backup-rights', 'backup-raw', 'alerts-rights'].includes(id))
    .map(step => (ORDER.includes(step.id) ? { ...step, digest: `former-${step.id}` } : step));
  const older = new Simulation({ ...manifest, steps }, plan);
  await older.run({ what: [] });
  const { core } = older.under(plan, manifest);
  assert.deepEqual(among(workOf(core.book, core.cells(), [], true).map(keyOf), ...ORDER), onFirst(ORDER));
});

test('an upgrade seals the passphrase before it installs the script that needs the envelope', async () => {
  const added = ['backup-envelope', 'backup-append-only'];
  const steps = manifest.steps
    .filter(({ id }) => ![...added, 'backup-protected'].includes(id))
    .map(step => (step.id === 'backup-unit' ? { ...step, digest: 'former' } : step));
  const older = new Simulation({ ...manifest, steps }, plan);
  await older.run({ what: [] });
  const { core } = older.under(plan, manifest);
  const work = workOf(core.book, core.cells(), [], true).map(keyOf);
  assert.deepEqual(among(work, ...added, 'backup-protected', 'backup-unit'), [
    'backup-envelope workstation',
    ...onFirst(['backup-append-only', 'backup-unit']),
  ]);
});

test("a restore grants them after etcd is back, because an older backup's etcd lacks them", async () => {
  const operator = operatorOf(new Simulation(manifest, plan));
  assert.equal(await rebuild(operator, unsaved()).run(), undefined);
  const later = operator.asked.slice(operator.asked.indexOf('restore-etcd-start n1'));
  assert.deepEqual(among(later, ...ORDER), onFirst(ORDER));
});
