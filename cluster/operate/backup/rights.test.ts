/** A script that uses its own certificate must not start before the API server knows its rights. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Manifest } from '../../../runner/book/manifest.ts';
import { keyOf } from '../../../runner/run/cells/subjects.ts';
import { among, builtWith, edition, manifest } from '../../testing/book.ts';
import { ALL, alerts, backup, testPlan } from '../../testing/plan.ts';
import { Simulation } from '../../testing/simulation.ts';
import { unsaved } from '../procedure/run.ts';
import { operatorOf } from '../procedure/testing/operator.ts';
import { rebuild } from '../restore/rebuild.ts';
import { planOf } from '../upgrade/testing/cluster.ts';
import { workOf } from '../upgrade/work.ts';

const plan = { ...planOf(), machines: testPlan(ALL).machines, backup, alerts };
const ORDER = ['backup-rights', 'backup-raw', 'backup-tree', 'alerts-rights', 'alerts-pods'];
const onFirst = (ids: string[]) => ids.map(id => `${id} n1`);

async function workAfter(earlier: Manifest): Promise<string[]> {
  const { core } = (await builtWith(plan, {}, earlier)).under(plan, manifest);
  return workOf(core.book, core.cells(), [], true).map(keyOf);
}

test('an upgrade grants the rights before it replaces the scripts', async () => {
  const work = await workAfter(edition(ORDER, ['backup-rights', 'backup-raw', 'alerts-rights']));
  assert.deepEqual(among(work, ...ORDER), onFirst(ORDER));
});

test('an upgrade seals the passphrase before it installs the script that needs the envelope', async () => {
  const added = ['backup-envelope', 'backup-append-only'];
  const work = await workAfter(edition(['backup-unit'], [...added, 'backup-protected']));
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
