import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { execa } from 'execa';
import { eventually } from '../../../base/testing/eventually.ts';
import { withLink } from '../../journal/link.ts';
import { sshMachine } from '../../machine/ssh.ts';
import { cannotRunSshd, TestSshd } from '../../machine/testing/sshd.ts';
import { CHECK, testBook } from '../testing/book.ts';
import { testPlan } from '../testing/plan.ts';
import { openFixture, openSteps, outputOf, type RunnerFixture, said } from '../testing/runner-fixture.ts';

const LONG = {
  text: 'echo begun\nuntil test -e go; do sleep 0.05; done\necho ended\n',
  check: 'test -e go\n',
};

/** Runs a step until its first output, then closes the runner under it and opens another one. */
async function abandoned(fixture: RunnerFixture, more?: Parameters<RunnerFixture['reopen']>[0]) {
  const running = fixture.run('long');
  const { run } = await fixture.event('run.output');
  const next = await fixture.reopen(more);
  assert.equal((await running).outcome, 'lost');
  return { next, run };
}

test('a step goes on when its runner ends; the next one streams from the last byte and records the end', async t => {
  const fixture = await openSteps(t, { 'step:long': LONG });
  const { next, run } = await abandoned(fixture);
  assert.equal(next.status('long'), 'running');
  await next.runner.resume();
  next.touch('go');
  const finished = await next.event('run.finished');
  assert.deepEqual([finished.run, finished.outcome], [run, 'done']);
  assert.equal(outputOf(next, run), 'begun\r\nended\r\n');
  const offsets = next.events.flatMap(event => (event.type === 'run.output' ? [event.offset] : []));
  assert.equal(offsets[0], 'begun\r\n'.length);
});

test('it has ended meanwhile, and failed: that is what is recorded', async t => {
  const text = 'echo begun\nuntil test -e go; do sleep 0.05; done\nexit 4\n';
  const fixture = await openSteps(t, { 'step:long': { ...LONG, text } });
  const { next, run } = await abandoned(fixture);
  next.touch('go');
  const result = await next.run('long');
  assert.deepEqual(
    [result.run, result.outcome],
    [run, 'failed'],
    'asked again, it is joined and not started anew',
  );
});

test('the check of the text that was started decides, whatever the book says by then', async t => {
  const fixture = await openSteps(t, { 'step:long': LONG });
  const manifest = testBook({ a: { 'step:long': { text: 'other\n', check: 'false\n' } } });
  const { next } = await abandoned(fixture, { manifest });
  await next.runner.resume();
  next.touch('go');
  assert.equal((await next.event('run.finished')).outcome, 'done');
  assert.equal(next.status('long'), 'stale');
});

test('while an earlier step still runs there, another one is refused', async t => {
  const manifest = testBook({ a: { 'step:long': LONG }, b: { 'show:other': {} } });
  const { next } = await abandoned(await openFixture(t, { manifest }));
  const refused = await next.run('other');
  assert.deepEqual([refused.outcome, refused.code], ['refused', 'machine-locked']);
  next.touch('go');
  await next.event('run.finished', ({ outcome }) => outcome === 'done');
  assert.equal((await next.run('other')).outcome, 'done');
});

test('a series that meets a step of an earlier runner waits for its end', async t => {
  const { next } = await abandoned(await openSteps(t, { 'step:long': LONG, 'show:after': {} }));
  setTimeout(() => next.touch('go'), 300);
  const results = await next.series();
  assert.deepEqual(said(results), ['long done', 'after done']);
});

test('a series waits for a step of an earlier runner although it begins with another one', async t => {
  const { next } = await abandoned(await openSteps(t, { 'show:before': {}, 'step:long': LONG }));
  setTimeout(() => next.touch('go'), 300);
  const results = await next.series();
  assert.deepEqual(said(results), ['before done', 'long proven']);
});

test('a person is still waited for after a restart', async t => {
  const fixture = await openSteps(t, { 'step:plug': { handsMs: 60_000, check: 'test -e go\n' } });
  const running = fixture.run('plug');
  const { run } = await fixture.event('run.hands');
  const next = await fixture.reopen();
  await running;
  await next.runner.resume();
  assert.equal(next.status('plug'), 'hands');
  next.touch('go');
  next.runner.handsDone(run);
  assert.equal((await next.event('run.finished')).outcome, 'done');
});

test('a run that is not followed any more cannot be typed at', async t => {
  const { next, run } = await abandoned(await openSteps(t, { 'step:long': LONG }));
  await assert.rejects(next.runner.input(run, Buffer.from('x')), { code: 'refused' });
  next.touch('go');
  await next.run('long');
});

const skip = cannotRunSshd();

async function overSsh(t: TestContext, patienceMs: number, text = 'true\n') {
  const sshd = await TestSshd.start();
  t.after(() => sshd.stop());
  const machines = (name: string) => (name === 'workstation' ? null : sshMachine(sshd));
  const plan = testPlan(['etcd']);
  plan.machines[0]!.name = sshd.name;
  const words = { 'step:far': { on: 'first', text, ...CHECK } };
  const fixture = await openSteps(t, words, { plan, machines, patienceMs });
  return { sshd, fixture, file: join(fixture.paths.root, 'far') };
}

test('a link that is cut in the middle of a step is joined again, and not a byte is lost', {
  skip,
}, async t => {
  const text = 'for i in $(seq 400); do echo "line $i"; sleep 0.005; done\n';
  const { sshd, fixture } = await overSsh(t, 60_000, text);
  const running = fixture.run('far', sshd.name, { mode: 'force' });
  const { run } = await fixture.event('run.output');
  sshd.cutLinks();
  const result = await running;
  assert.equal(result.outcome, 'done', result.reason);
  const expected = Array.from({ length: 400 }, (_, index) => `line ${index + 1}\r\n`).join('');
  assert.equal(outputOf(fixture, run), expected);
});

test('a machine that stays away makes the run lost; when it is back, the true end is recorded', {
  skip,
}, async t => {
  const { sshd, fixture, file } = await overSsh(t, 300);
  const text = `echo begun\nuntil test -e ${file}; do sleep 0.05; done\necho ended\n`;
  fixture.rewrite({ 'step:far': { on: 'first', text, check: `test -e ${file}\n` } });
  const running = fixture.run('far', sshd.name);
  const { run } = await fixture.event('run.output');
  await sshd.down();
  assert.equal((await running).outcome, 'lost');
  assert.equal(fixture.status('far', sshd.name), 'lost');
  writeFileSync(file, '');
  await sshd.up();
  const result = await fixture.run('far', sshd.name);
  assert.deepEqual([result.run, result.outcome], [run, 'done'], result.reason);
  assert.equal(outputOf(fixture, run), 'begun\r\nended\r\n');
});

test('another process sees at once that the link is gone, and that it is back', { skip }, async t => {
  const { sshd, fixture } = await overSsh(t, 60_000, 'echo begun; sleep 1000\n');
  const running = fixture.run('far', sshd.name, { mode: 'force' });
  const { run } = await fixture.event('run.output');
  const cell = { step: 'far', subject: sshd.name, status: 'running', reason: '', run } as const;
  const shown = (status: string) => eventually(() => withLink(fixture.paths, cell).status === status, 60_000);
  await sshd.down();
  await shown('lost');
  await sshd.up();
  await shown('running');
  await fixture.runner.stop(run, true);
  assert.equal((await running).outcome, 'stopped');
});

test('a machine that does not answer at all is refused in words', { skip }, async t => {
  const { sshd, fixture } = await overSsh(t, 300);
  await sshd.down();
  const refused = await fixture.run('far', sshd.name);
  assert.deepEqual([refused.outcome, refused.code], ['refused', 'machine-unreachable']);
  assert.equal(fixture.status('far', sshd.name), 'todo');
});

test('a person is asked to switch on a machine that does not answer, and the check finds it then', {
  skip,
}, async t => {
  const { sshd, fixture } = await overSsh(t, 300);
  const power = { on: 'first', handsMs: 60_000, settleMs: 30_000, check: 'true\n' };
  fixture.rewrite({ 'step:power': power });
  await sshd.down();
  const running = fixture.run('power', sshd.name);
  const { run } = await fixture.event('run.hands');
  await sshd.up();
  fixture.runner.handsDone(run);
  const result = await running;
  assert.equal(result.outcome, 'done', result.reason);
  assert.ok(fixture.all('machine.seen').length > 0, 'and who it is');
});

test('a gigabyte neither stops nor bloats the runner, and its transcript is whole', {
  timeout: 300_000,
}, async t => {
  const megabytes = Number(process.env.KFS_FLOOD_MB ?? 200);
  const flood = join(import.meta.dirname, '..', 'testing', 'flood.ts');
  const { outcome, bytes, peak } = JSON.parse(
    (await execa(process.execPath, [flood, `${megabytes}`])).stdout,
  );
  assert.deepEqual([outcome, bytes], ['done', megabytes * 1024 * 1024]);
  t.diagnostic(`peak ${peak} MiB resident`);
  assert.ok(peak < 200, `${peak} MiB resident`);
});
