/** The real book, after the reader has removed its examples. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compileBook } from '../../runner/book/compile.ts';
import { CHECKOUT } from '../../runner/state.ts';
import type { Role } from '../plan/plan.ts';
import { testPlan } from '../testing/plan.ts';
import { Simulation } from '../testing/simulation.ts';

const ALL: Role[] = ['etcd', 'control', 'storage', 'node'];
const [one, three] = [testPlan(ALL), testPlan(ALL, ALL, ALL)];
const manifest = await compileBook(CHECKOUT);
const REMOVE = manifest.hooks.examples!;

const finished = new Simulation(manifest, one);
await finished.run({ what: [], drills: true });
const removed = finished.under(one);
await removed.run({ what: [REMOVE] });

const shop = (cluster: Simulation) =>
  cluster.core.cells().cell({ step: 'proof-shop', subject: 'workstation' })?.status;

test('the whole book keeps the examples, and only the named step removes them', () => {
  assert.ok(!finished.ran.includes(`${REMOVE} workstation`));
  assert.deepEqual([shop(finished), shop(removed)], ['done', 'skipped']);
});

test('without the examples, the cluster grows and the book ends, and nothing brings them back', async () => {
  const grown = removed.under(three);
  assert.equal(await grown.join(['n2', 'n3']), undefined);
  await grown.run({ what: [], drills: true });
  assert.deepEqual(grown.refusals, []);
  assert.ok(grown.ran.includes('scale-spread workstation'));
  assert.deepEqual(
    grown.ran.filter(cell => grown.core.step(cell.split(' ')[0]!).example),
    [],
  );
  assert.equal(shop(grown), 'skipped');
});

test('a newer text of a removed example makes nothing stale', () => {
  const steps = manifest.steps.map(step => (step.id === 'node-web' ? { ...step, digest: 'new' } : step));
  const { core } = removed.under(one, { ...manifest, steps });
  assert.deepEqual(
    core
      .cells()
      .all()
      .filter(({ status }) => status === 'stale'),
    [],
  );
});

test('the step that keeps the examples undoes the choice', async () => {
  const keep = manifest.steps.find(({ id }) => id === 'proof-examples-keep')!;
  const steps = manifest.steps.map(step => (step === keep ? { ...step, digest: 'run again' } : step));
  const back = removed.under(one, { ...manifest, steps });
  await back.run({ what: [keep.id] });
  assert.equal(shop(back), 'done');
});
