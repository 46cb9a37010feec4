/** `kfs run` over the book itself, in a state directory without a plan. The lab's cache is warm, or the test is long. */

import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { manifest } from '../../../cluster/testing/book.ts';
import { assertFails, kfsIn } from '../../../cluster/testing/kfs.ts';
import { PLAN } from '../../../cluster/testing/plan.ts';
import { openFixture } from '../../../cluster/testing/runner.ts';
import { closedLab, noLab } from '../../../lab/testing/support.ts';
import type { Selection } from '../../../runner/run/runner.ts';
import { CHECKOUT, statePaths } from '../../../runner/state.ts';
import { firstPlan } from './first-plan.ts';

function openState(t: TestContext) {
  const state = mkdtempSync(join(tmpdir(), 'kfs-first-'));
  const kfs = kfsIn(state);
  t.after(() => {
    kfs('lab', 'down', '--cut', '--erase');
    rmSync(state, { recursive: true, force: true, maxRetries: 5 });
  });
  return { state, kfs, plan: join(state, 'cluster.yaml') };
}

test('without a plan and a terminal the whole book is not begun: both ways to a plan are named', t => {
  const { kfs, plan } = openState(t);
  assertFails(kfs('run'), 3, /kfs run --lab[\s\S]*kfs plan init/);
  assert.equal(existsSync(plan), false);
  kfs.ok('run', 'tools');
  kfs.ok('status', 'tools');
  assertFails(kfs('status', 'etcd-start'), 1, /there is no plan yet/);
  assert.match(kfs('run', '--to', 'plan', '--from', 'plan', '--dry-run').stdout, /1 step would run/);
});

test("without a terminal the example's plan is written only for those who name its step", async t => {
  const { runner } = await openFixture(t, { manifest, plan: null });
  const context = { book: CHECKOUT, paths: statePaths(''), json: false };
  const begin = (selection: Partial<Selection>) =>
    firstPlan(runner, { what: [], ...selection }, { lab: false, mayAsk: false }, context);
  const unasked: Partial<Selection>[] = [
    ...[{}, { what: ['one-machine'] }, { what: ['one-machine/prerequisites'] }],
    ...[{ to: 'etcd-start' }, { from: 'plan' }, { from: 'tools', to: 'one-machine' }],
  ];
  for (const selection of unasked)
    await assert.rejects(begin(selection), { code: 'plan-missing' }, JSON.stringify(selection));
  const asked: Partial<Selection>[] = [
    ...[{ what: ['plan'] }, { what: ['one-machine/prerequisites', 'plan'] }, { to: 'plan' }],
    ...[{ what: ['before'] }, { what: ['tools'] }, { to: 'tools' }],
  ];
  for (const selection of asked) assert.equal(await begin(selection), false, JSON.stringify(selection));
});

test('a plan for machines of your own is never taken to the lab', t => {
  const { kfs, plan } = openState(t);
  writeFileSync(plan, PLAN);
  assertFails(kfs('run', '--lab'), 2, /for your own machines, not for the lab/);
  assert.equal(readFileSync(plan, 'utf8'), PLAN);
});

test('--lab makes the plan that the lab accepts, and nothing becomes stale by it', {
  skip: noLab,
  timeout: 1_800_000,
}, t => {
  const { state, kfs, plan } = openState(t);
  closedLab(join(state, 'lab'));
  kfs.ok('run', '--lab', '--to', 'plan-env');
  assert.match(readFileSync(plan, 'utf8'), /disk: \/dev\/ubda[\s\S]*power: lab/);
  kfs.ok('lab', 'up', '--no-power');
  kfs.ok('run', '--lab', '--twice', '--to', 'plan-env');
  assert.match(
    kfs('status', 'plan', 'plan-env', '--reasons').stdout,
    /✔ plan workstation {2}done[\s\S]*✔ plan-env/,
  );
});
