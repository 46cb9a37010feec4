/** `kfs run` over the book itself, in a state directory without a plan. The lab's cache is warm, or the test is long. */

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { openFixture } from '../../../cluster/testing/runner.ts';
import { closedLab, noLab } from '../../../lab/testing/support.ts';
import { compileBook } from '../../../runner/book/compile.ts';
import type { Selection } from '../../../runner/run/runner.ts';
import { CHECKOUT, statePaths } from '../../../runner/state.ts';
import { firstPlan } from './first-plan.ts';

function openState(t: TestContext) {
  const state = mkdtempSync(join(tmpdir(), 'kfs-first-'));
  const kfs = (...args: string[]) => {
    const command = [join(CHECKOUT, 'kfs'), '--state', state, ...args] as const;
    const { status, stdout, stderr } = spawnSync(command[0], command.slice(1), { encoding: 'utf8' });
    return { status, said: stdout + stderr };
  };
  t.after(() => {
    kfs('lab', 'down', '--cut', '--erase');
    rmSync(state, { recursive: true, force: true, maxRetries: 5 });
  });
  return { state, kfs, plan: join(state, 'cluster.yaml') };
}

test('without a plan and a terminal the whole book is not begun: both ways to a plan are named', t => {
  const { kfs, plan } = openState(t);
  const { status, said } = kfs('run');
  assert.equal(status, 3);
  assert.match(said, /kfs run --lab[\s\S]*kfs plan init/);
  assert.equal(existsSync(plan), false);
  assert.equal(kfs('run', 'tools').status, 0);
  assert.equal(kfs('status', 'tools').status, 0);
  const machines = kfs('status', 'etcd-start');
  assert.deepEqual([machines.status, /there is no plan yet/.test(machines.said)], [1, true]);
  assert.match(kfs('run', '--to', 'plan', '--from', 'plan', '--dry-run').said, /1 step would run/);
});

test("without a terminal the example's plan is written only for those who name its step", async t => {
  const { runner } = await openFixture(t, { manifest: await compileBook(CHECKOUT), plan: null });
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
  const machine = 'mac=52:54:00:00:00:01,address=192.0.2.21,disk=/dev/sda';
  kfs('plan', 'init', '--subnet', '192.0.2.0/24', '--workstation', '192.0.2.10', '--machine', machine);
  const before = readFileSync(plan, 'utf8');
  const { status, said } = kfs('run', '--lab');
  assert.equal(status, 2);
  assert.match(said, /for your own machines, not for the lab/);
  assert.equal(readFileSync(plan, 'utf8'), before);
});

test('--lab makes the plan that the lab accepts, and nothing becomes stale by it', {
  skip: noLab,
  timeout: 1_800_000,
}, t => {
  const { state, kfs, plan } = openState(t);
  closedLab(join(state, 'lab'));
  const first = kfs('run', '--lab', '--to', 'plan-env');
  assert.equal(first.status, 0, first.said);
  assert.match(readFileSync(plan, 'utf8'), /disk: \/dev\/ubda[\s\S]*power: lab/);
  const up = kfs('lab', 'up', '--no-power');
  assert.equal(up.status, 0, up.said);
  assert.equal(kfs('run', '--lab', '--twice', '--to', 'plan-env').status, 0);
  assert.match(
    kfs('status', 'plan', 'plan-env', '--reasons').said,
    /✔ plan workstation {2}done[\s\S]*✔ plan-env/,
  );
});
