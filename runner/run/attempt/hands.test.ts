import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { KfsError } from '../../../base/errors.ts';
import { testBook } from '../testing/book.ts';
import { testPlan } from '../testing/plan.ts';
import { openFixture, said } from '../testing/runner-fixture.ts';

const manifest = testBook({
  a: {
    'step:install': { on: 'all', handsMs: 60_000, text: '# install: plug it in\n', check: 'test -e in\n' },
  },
});

test('what a driver could not do is the reason, with what to do about it', async t => {
  const silent = new KfsError('lab-failed', "n1 didn't respond to ssh within 300 s", {
    next: 'kfs lab console n1',
  });
  const power = () => ({ name: 'lab', perform: () => Promise.reject(silent) });
  const fixture = await openFixture(t, { manifest, plan: testPlan(['etcd']), power });
  const { outcome, reason } = await fixture.run('install', 'n1');
  assert.equal(outcome, 'failed');
  assert.equal(
    reason,
    "the lab couldn't do this: n1 didn't respond to ssh within 300 s (kfs lab console n1)",
  );
});

test('what a driver says it has done is believed no more than a person: the check decides', async t => {
  const power = () => ({ name: 'lab', perform: () => Promise.resolve() });
  const fixture = await openFixture(t, { manifest, plan: testPlan(['etcd']), power });
  const { outcome } = await fixture.run('install', 'n1');
  assert.equal(outcome, 'check-failed');
  const done = await fixture.event('run.hands', event => event.state === 'done');
  assert.equal(done.state === 'done' && done.by, 'lab');
});

const STICK = testBook({
  a: {
    'event:stick': { handsMs: 60_000, text: '# Plug it in.\n', check: 'test -e stick\n' },
    'show:other': {},
  },
});

test('what a person does is seen by its check; a check that held before says nothing while somebody can', async t => {
  const fixture = await openFixture(t, { manifest: STICK });
  const running = fixture.run('stick');
  await fixture.event('run.hands');
  const stick = join(fixture.paths.work, 'stick');
  const looks = setTimeout(() => writeFileSync(stick, ''), 1500);
  assert.equal((await running).outcome, 'done');
  clearTimeout(looks);
  const done = await fixture.event('run.hands', event => event.state === 'done');
  assert.equal(done.by, 'its check');
  const again = fixture.run('stick', 'workstation', { mode: 'force' });
  await sleep(2500);
  assert.equal(fixture.status('stick'), 'hands');
  fixture.runner.handsDone(fixture.runner.cell('stick', 'workstation')!.run!);
  assert.equal((await again).outcome, 'done');
  assert.equal((await fixture.run('stick', 'workstation', { unattended: true })).outcome, 'done');
});

test('in a terminal, what an earlier runner left waiting for a person holds up no other step', async t => {
  const fixture = await openFixture(t, { manifest: STICK });
  void fixture.run('stick');
  await fixture.event('run.hands');
  const next = await fixture.reopen();
  const results = await next.runner.series({ what: ['other'] }, { by: 'cli', mode: 'run' });
  assert.deepEqual(said(results), ['other done']);
  assert.equal(next.status('stick'), 'failed');
});
