import assert from 'node:assert/strict';
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import type { RunEvent } from '../../events.ts';
import { readCells } from '../engine.ts';
import { MAKE, testBook } from '../testing/book.ts';
import { TEST_RULES, testPlan } from '../testing/plan.ts';
import { linesOf, openFixture, openSteps, outputOf, said } from '../testing/runner-fixture.ts';

const types = (events: RunEvent[]) =>
  events.filter(({ type }) => type !== 'run.output').map(({ type }) => type);

test('a step whose check does not hold is run, checked and recorded, in this order', async t => {
  const fixture = await openSteps(t, { 'step:make': MAKE });
  const result = await fixture.run('make');
  assert.equal(result.outcome, 'done');
  assert.deepEqual(linesOf(fixture, 'made'), ['made']);
  const expected = ['run.started', 'run.checked', 'run.shipped', 'run.exited', 'run.checked', 'run.finished'];
  assert.deepEqual(types(fixture.events), expected);
  assert.equal(fixture.status('make'), 'done');
});

test('a step whose check holds already is proven, and not run; force runs it', async t => {
  const fixture = await openSteps(t, { 'step:make': MAKE });
  await fixture.run('make');
  assert.equal((await fixture.run('make')).outcome, 'proven');
  assert.deepEqual(linesOf(fixture, 'made'), ['made']);
  assert.equal((await fixture.run('make', 'workstation', { mode: 'force' })).outcome, 'done');
  assert.deepEqual(linesOf(fixture, 'made'), ['made', 'made']);
});

test('a step that is stale is run although its check holds', async t => {
  const fixture = await openSteps(t, { 'step:make': MAKE });
  await fixture.run('make');
  fixture.rewrite({ 'step:make': { ...MAKE, text: 'echo other >>made\n' } });
  assert.equal(fixture.status('make'), 'stale');
  assert.match(fixture.runner.cell('make', 'workstation')?.reason ?? '', /its text changed/);
  assert.equal((await fixture.run('make')).outcome, 'done');
  assert.deepEqual(linesOf(fixture, 'made'), ['made', 'other']);
});

test('a changed text can be accepted without running it, and only when it is stale', async t => {
  const fixture = await openSteps(t, { 'step:make': MAKE });
  await fixture.run('make');
  const changed = testBook({ a: { 'step:make': { ...MAKE, text: 'echo other >>made\n' } } });
  const { digest } = changed.steps[0]!;
  assert.throws(() => fixture.runner.accept('make', 'workstation', digest), { code: 'step-changed' });
  fixture.runner.setManifest(changed);
  await fixture.runner.accept('make', 'workstation', digest);
  assert.equal(fixture.status('make'), 'done');
  assert.throws(() => fixture.runner.accept('make', 'workstation', digest), { code: 'refused' });
  assert.deepEqual(linesOf(fixture, 'made'), ['made']);
  const again = await fixture.reopen({ manifest: changed });
  assert.equal(again.status('make'), 'done', 'it was written down');
});

test('an unknown step, another digest and a subject that the step is not for are refused, and leave no trace', async t => {
  const fixture = await openSteps(t, { 'step:make': MAKE });
  const refused = await Promise.all([
    fixture.run('nothing'),
    fixture.run('make', 'workstation', { digest: 'older' }),
    fixture.run('make', 'n1'),
  ]);
  assert.ok(refused.every(({ outcome }) => outcome === 'refused'));
  assert.deepEqual(
    refused.map(({ code }) => code),
    ['step-unknown', 'step-changed', 'refused'],
  );
  assert.deepEqual(fixture.events, []);
});

test('a step above that is not proven is named, and nothing is run', async t => {
  const manifest = testBook({
    a: { 'step:first': { check: 'test -e first\n' }, 'step:make': MAKE },
    b: { 'show:far': { needs: ['make'] } },
  });
  const fixture = await openFixture(t, { manifest });
  const result = await fixture.run('make');
  assert.deepEqual([result.outcome, result.code], ['refused', 'needs-unproven']);
  assert.match(result.reason, /`first`/);
  assert.match((await fixture.run('far')).reason, /`make`/);
  assert.deepEqual(linesOf(fixture, 'made'), []);
  assert.deepEqual(types(fixture.events), ['run.started', 'run.finished', 'run.started', 'run.finished']);
  assert.equal(fixture.status('make'), 'todo');
});

test('an exit status other than 0 is a failure that tells the status and the last line', async t => {
  const fixture = await openSteps(t, {
    'step:fail': { text: 'echo "no such luck"\nexit 7\n', check: 'false\n' },
  });
  const result = await fixture.run('fail');
  assert.equal(result.outcome, 'failed');
  assert.equal(result.reason, 'exit status 7: no such luck');
  assert.equal(fixture.status('fail'), 'failed');
});

test('of a step or a check that fails in silence, the reason tells the line and the command', async t => {
  const check = 'true\ntest -s "$HOME/none"\n';
  const fixture = await openFixture(t, {
    manifest: testBook({
      a: { 'step:silent': { text: ':\nfalse # a comment\n', check } },
      b: { 'step:idle': { text: ':\n', check } },
      c: { 'step:loud': { text: 'echo "no such luck"; false\n', check } },
    }),
  });
  const reasonOf = async (step: string) => (await fixture.run(step)).reason;
  assert.equal(await reasonOf('silent'), 'exit status 1: line 2: false');
  assert.equal(await reasonOf('idle'), 'the check failed (exit status 1: line 2: test -s "$HOME/none")');
  assert.equal(await reasonOf('loud'), 'exit status 1: no such luck (line 1: false)');
});

test('a step that ends well and whose check does not hold has not done what it is for', async t => {
  const fixture = await openSteps(t, { 'step:idle': { check: 'echo "nothing there"\nfalse\n' } });
  const result = await fixture.run('idle');
  assert.equal(result.outcome, 'check-failed');
  assert.match(result.reason, /nothing there/);
});

test('the check after is tried until it holds or settle has passed; the one before once', async t => {
  const check = 'echo look >>looks\ntest "$(wc -l <looks)" -ge 4\n';
  const fixture = await openSteps(t, { 'step:late': { check, settleMs: 20_000 } });
  assert.equal((await fixture.run('late')).outcome, 'done');
  assert.equal(linesOf(fixture, 'looks').length, 4);
  const checked = fixture.all('run.checked').map(({ phase, holds }) => `${phase} ${holds}`);
  assert.deepEqual(checked, ['before false', 'after true']);
});

test('between two looks passes as much time as the first has taken, so that what is waited for gets on', async t => {
  const check = 'date +%s%3N >>looks\nsleep 0.6\ndate +%s%3N >>looks\ntest "$(wc -l <looks)" -ge 6\n';
  const fixture = await openSteps(t, { 'step:slow': { check, settleMs: 20_000 } });
  assert.equal((await fixture.run('slow')).outcome, 'done');
  const at = linesOf(fixture, 'looks').map(Number);
  assert.equal(at.length, 6);
  assert.ok(at[4]! - at[3]! >= 550, `the pause was ${at[4]! - at[3]!} ms`); // the first two are before and after
});

test('a clock that is set ahead, or a laptop that slept, does not end the patience with a check', async t => {
  const real = Date.now;
  let ahead = 0;
  t.mock.method(Date, 'now', () => real() + ahead);
  const check = 'echo look >>looks\ntest "$(wc -l <looks)" -ge 4\n';
  const fixture = await openSteps(t, { 'step:late': { check, settleMs: 20_000 } });
  const run = fixture.run('late');
  await fixture.event('run.exited');
  const clock = setInterval(() => {
    ahead += 3_600_000;
  }, 50);
  t.after(() => clearInterval(clock));
  assert.equal((await run).outcome, 'done');
});

test('settle ends: a check that never holds is said to have failed', async t => {
  const fixture = await openSteps(t, { 'step:never': { check: 'false\n', settleMs: 400 } });
  assert.equal((await fixture.run('never')).outcome, 'check-failed');
});

test('an event is looked at afterwards only, runs when asked, and once a digest in a series', async t => {
  const fixture = await openSteps(t, { 'event:boom': MAKE });
  assert.deepEqual(said(await fixture.series()), ['boom done']);
  assert.deepEqual(said(await fixture.series()), ['boom proven']);
  assert.equal(linesOf(fixture, 'made').length, 1);
  assert.deepEqual(said(await fixture.series({ what: ['boom'] })), ['boom done'], 'asked for by name');
  assert.equal((await fixture.run('boom')).outcome, 'done');
  assert.equal(linesOf(fixture, 'made').length, 3);
  const phases = fixture.events.flatMap(event => (event.type === 'run.checked' ? [event.phase] : []));
  assert.deepEqual([...new Set(phases)], ['after']);
});

test('a show runs whenever asked', async t => {
  const fixture = await openSteps(t, { 'show:it': { text: 'echo shown >>made\necho hello\n' } });
  await fixture.run('it');
  const { run, outcome } = await fixture.run('it');
  assert.equal(outcome, 'done');
  assert.equal(linesOf(fixture, 'made').length, 2);
  assert.equal(outputOf(fixture, run), 'hello\r\n');
  assert.equal((await fixture.run('it', 'workstation', { mode: 'check' })).outcome, 'refused');
});

test('a gate is its own check; what it prints is kept, and nothing that follows runs while it does not hold', async t => {
  const fixture = await openSteps(t, {
    'gate:ready': { text: 'echo looking\ntest -e ready\n' },
    'step:make': MAKE,
  });
  const closed = await fixture.run('ready');
  assert.equal(closed.outcome, 'failed');
  assert.equal(outputOf(fixture, closed.run), 'looking\r\nline 2: test -e ready\r\n');
  assert.equal((await fixture.run('make')).code, 'needs-unproven');
  fixture.touch('ready');
  assert.equal((await fixture.run('ready')).outcome, 'done');
  assert.equal((await fixture.run('make')).outcome, 'done');
});

test('a re-check only looks: it finds drift, and mends it when it holds again', async t => {
  const fixture = await openSteps(t, { 'step:make': { text: 'touch made\n', check: 'test -e made\n' } });
  const check = () => fixture.run('make', 'workstation', { mode: 'check' });
  await fixture.run('make');
  assert.equal((await check()).outcome, 'proven');
  rmSync(join(fixture.paths.work, 'made'));
  assert.equal((await check()).outcome, 'check-failed');
  assert.equal(fixture.status('make'), 'drifted');
  assert.equal((await fixture.run('make')).outcome, 'done');
  assert.equal(fixture.status('make'), 'done');
});

test('a step that destroys needs the name typed, unless it need not run', async t => {
  const wipe = { ...MAKE, destroys: 'the disk', on: 'first' };
  const fixture = await openSteps(t, { 'step:wipe': wipe }, { plan: testPlan(['etcd']) });
  for (const confirm of [undefined, 'n2', 'N1']) {
    const { outcome, code } = await fixture.run('wipe', 'n1', confirm === undefined ? {} : { confirm });
    assert.deepEqual([outcome, code], ['refused', 'confirmation-missing']);
  }
  assert.ok(!existsSync(join(fixture.paths.root, 'side', 'n1', 'made')));
  assert.equal((await fixture.run('wipe', 'n1', { confirm: 'n1' })).outcome, 'done');
  assert.equal((await fixture.run('wipe', 'n1')).outcome, 'proven');
  fixture.rewrite({ 'step:wipe': { ...wipe, text: 'echo other >>made\n' } });
  const { reason } = await fixture.run('wipe', 'n1');
  assert.match(reason, /type n1 to confirm, or accept the step .*kfs accept wipe.*its text changed/);
});

test('those who only look see the same cells while the runner works', async t => {
  const manifest = testBook({ a: { 'step:make': MAKE, 'show:it': {} } });
  const fixture = await openFixture(t, { manifest });
  await fixture.run('make');
  assert.deepEqual(
    readCells({ rules: TEST_RULES, manifest, plan: null, paths: fixture.paths }),
    fixture.runner.cells(),
  );
});
