/** The real book, after the reader has removed its examples. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertNone } from '../../base/testing/assert-none.ts';
import { builtWith, edition, manifest, stepsIn } from '../testing/book.ts';
import { ALL, testPlan } from '../testing/plan.ts';
import type { Simulation } from '../testing/simulation.ts';

const [one, three] = [testPlan(ALL), testPlan(ALL, ALL, ALL)];
const REMOVE = manifest.hooks.examples!;

const finished = await builtWith(one);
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
  assertNone(stepsIn(grown.ran), ({ example }) => example);
  assert.equal(shop(grown), 'skipped');
});

test('a newer text of a removed example makes nothing stale', () => {
  const { core } = removed.under(one, edition(['node-web']));
  assertNone(core.cells().all(), ({ status }) => status === 'stale');
});

test('the step that keeps the examples undoes the choice', async () => {
  const back = removed.under(one, edition(['proof-examples-keep']));
  await back.run({ what: ['proof-examples-keep'] });
  assert.equal(shop(back), 'done');
});
