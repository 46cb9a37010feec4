/** The first machine must not bootstrap a second cluster while the members of the first one are off. */

import assert from 'node:assert/strict';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import type { Machine } from '../../machine/machine.ts';
import { testBook } from '../testing/book.ts';
import { testPlan } from '../testing/plan.ts';
import { identified, openFixture, withFacts } from '../testing/runner-fixture.ts';

const book = (more = '') =>
  testBook({
    a: { 'step:found': { on: 'first', founds: 'db', text: `touch data\n${more}`, check: 'test -e data\n' } },
    b: { 'step:start': { on: 'all', restarts: ['db'], text: 'touch started\n', check: 'test -e started\n' } },
  });

/** n1 has founded the cluster, and n2 is a member. A machine without an entry in `disks` is off. */
async function cluster(t: TestContext) {
  const disks: Record<string, string | undefined> = { n1: 'first', n2: 'second' };
  const adapt = (machine: Machine) => withFacts(machine, () => identified(disks[machine.name]));
  const fixture = await openFixture(t, { manifest: book(), plan: testPlan(['etcd'], ['etcd']), adapt });
  const results = await fixture.series();
  assert.deepEqual(new Set(results.map(({ outcome }) => outcome)), new Set(['done']));
  disks.n2 = undefined;
  return { fixture, disks, data: join(fixture.paths.root, 'side', 'n1', 'data') };
}

test('a replaced first machine founds nothing while a member is off, but may join or start over', async t => {
  const { fixture, disks, data } = await cluster(t);
  disks.n1 = 'blank';
  rmSync(data);
  for (const mode of ['run', 'force'] as const) {
    const { outcome, reason } = await fixture.run('found', 'n1', { mode });
    assert.equal(outcome, 'refused');
    assert.match(reason, /^db already has a cluster on n2, so n1 must not bootstrap a second one/);
  }
  assert.ok(!existsSync(data));
  writeFileSync(data, '');
  assert.equal((await fixture.run('found', 'n1')).outcome, 'proven', 'it has joined');
  rmSync(data);
  assert.equal((await fixture.run('found', 'n1')).outcome, 'refused', 'it has lost its data');
  disks.n2 = 'blank too';
  assert.equal((await fixture.run('found', 'n1')).outcome, 'done', 'all machines start over');
});

test("a new edition's step still runs on the founder", async t => {
  const { fixture } = await cluster(t);
  fixture.runner.setManifest(book('true\n'));
  assert.equal((await fixture.run('found', 'n1')).outcome, 'done');
});
