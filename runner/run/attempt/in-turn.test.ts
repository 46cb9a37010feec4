/** A step that the machines do one after the other, so that what they run together stays up. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { testBook } from '../testing/book.ts';
import { testPlan } from '../testing/plan.ts';
import { linesOf, openFixture, openSteps, said, saidWhere } from '../testing/runner-fixture.ts';

const turns = (text: string) =>
  testBook({
    a: { 'step:restart': { for: 'etcd', text, check: 'grep -q "^up $KFS_MACHINE$" log\n', turn: 'restart' } },
    b: { 'step:after': { for: 'etcd', text: 'touch $KFS_MACHINE\n', check: 'test -e $KFS_MACHINE\n' } },
  });
const SLOWLY = 'echo "down $KFS_MACHINE" >>log\nsleep 0.3\necho "up $KFS_MACHINE" >>log\n';
const PLAN = testPlan(['etcd'], ['etcd'], ['etcd']);

test('no machine begins before the one before it is done', async t => {
  const fixture = await openFixture(t, { manifest: turns(SLOWLY), plan: PLAN });
  const results = await fixture.series({ what: ['restart'] });
  assert.deepEqual(said(results), Array(3).fill('restart done'));
  assert.deepEqual(linesOf(fixture, 'log'), ['down n1', 'up n1', 'down n2', 'up n2', 'down n3', 'up n3']);
});

test('when it fails on one machine, it leaves the next ones alone, and says so', async t => {
  const fixture = await openFixture(t, { manifest: turns(`${SLOWLY}test $KFS_MACHINE = n1\n`), plan: PLAN });
  const results = await fixture.series();
  assert.deepEqual(saidWhere(results), [
    'restart n1 done',
    'restart n2 failed',
    'restart n3 refused',
    'after n1 done',
  ]);
  assert.match(results[2]!.reason, /failed on n2/);
  assert.ok(!linesOf(fixture, 'log').includes('down n3'));
});

test('no machine is interrupted on purpose after another one has failed', async t => {
  const words = {
    'gate:recovered': { for: 'etcd', text: 'test $KFS_MACHINE != n2\n' },
    'event:drill': { on: 'etcd', text: 'true\n', turn: 'drill', drill: true },
  };
  const fixture = await openSteps(t, words, { plan: PLAN });
  const results = await fixture.series({ what: [], drills: true });
  assert.deepEqual(
    results.filter(({ step }) => step === 'drill').map(({ subject, reason }) => `${subject}: ${reason}`),
    ['n1', 'n3'].map(name => `${name}: this step interrupts a machine, and an earlier step failed on n2`),
  );
});

test('a run that a later runner resumes is done only if its machine is well again', async t => {
  const text = 'echo begun\nuntil test -e go; do sleep 0.05; done\ntouch unwell-$KFS_MACHINE\n';
  const words = {
    'event:restart': { for: 'etcd', text, check: 'true\n', turn: 'restart' },
    'gate:well': { for: 'etcd', text: 'test ! -e unwell-$KFS_MACHINE\n', turn: 'restart' },
  };
  const fixture = await openSteps(t, words, { plan: PLAN });
  const running = fixture.run('restart', 'n1');
  await fixture.event('run.output');
  const next = await fixture.reopen();
  await running;
  await next.runner.resume();
  fixture.touch('go');
  const { outcome, reason } = await next.event('run.finished');
  assert.equal(outcome, 'check-failed');
  assert.match(reason, /the step ran, but n1 is unhealthy \(well: /);
});
