import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { test } from 'node:test';
import type { RunEvent } from '../../events.ts';
import { rawFile } from '../../journal/transcript.ts';
import { localMachine } from '../../machine/local.ts';
import { isAlive } from '../../machine/testing/processes.ts';
import { MAKE, testBook } from '../testing/book.ts';
import { linesOf, openFixture, openSteps, outputOf } from '../testing/runner-fixture.ts';

test('a step that takes too long is ended by its host and said to have timed out', async t => {
  const fixture = await openSteps(t, {
    'step:slow': { text: 'echo begun\nsleep 60\n', check: 'false\n', timeoutMs: 700 },
  });
  const result = await fixture.run('slow');
  assert.equal(result.outcome, 'timeout');
  assert.match(outputOf(fixture, result.run), /^begun\r\n/);
});

test('what got no input says so, whether its check fails or its time is over', async t => {
  const fixture = await openFixture(t, {
    manifest: testBook({
      a: { 'step:careless': { text: 'read -r word || true\n', check: 'test -e word\n' } },
      b: { 'step:stubborn': { text: 'until read -r word; do sleep 0.1; done\n', timeoutMs: 4000 } },
    }),
  });
  for (const [step, outcome] of [
    ['careless', 'check-failed'],
    ['stubborn', 'timeout'],
  ] as const) {
    const result = await fixture.run(step, 'workstation', { unattended: true });
    assert.equal(result.outcome, outcome);
    assert.match(result.reason, /tried to read input, but without a terminal there is none/);
  }
});

test('a check takes as long as it takes, whatever the clock is set to meanwhile', async t => {
  const fixture = await openSteps(t, { 'step:it': { check: 'sleep 0.5\n' } });
  t.mock.timers.enable({ apis: ['Date'], now: Date.now() });
  const running = fixture.run('it', 'workstation', { mode: 'check' });
  await fixture.event('run.started');
  t.mock.timers.tick(3 * 3_600_000);
  const { outcome, durationMs } = await running;
  assert.equal(outcome, 'proven');
  assert.ok(durationMs >= 500 && durationMs < 60_000, `${durationMs} ms`);
});

test('Stop ends a running step, also one that has left its session, and is recorded', async t => {
  const text = 'setsid sleep 300 &\necho $! >child\necho begun\nsleep 300\n';
  const fixture = await openSteps(t, { 'step:slow': { text, check: 'false\n' } });
  const running = fixture.run('slow');
  const { run } = await fixture.event('run.output');
  await fixture.runner.stop(run, false);
  assert.equal((await running).outcome, 'stopped');
  const child = Number(linesOf(fixture, 'child')[0]);
  assert.ok(!isAlive(child));
  await assert.rejects(fixture.runner.stop(run, false), { code: 'refused' });
});

test('Stop during the check after ends the waiting', async t => {
  const fixture = await openSteps(t, { 'step:wait': { check: 'false\n', settleMs: 60_000 } });
  const running = fixture.run('wait');
  const { run } = await fixture.event('run.exited');
  await fixture.runner.stop(run, false);
  assert.equal((await running).outcome, 'stopped');
});

test('what is typed reaches the program, and so does the size of the window', async t => {
  const text = 'stty size\nread -r line\nstty size\necho "got $line"\n';
  const fixture = await openSteps(t, { 'show:ask': { text } });
  const running = fixture.run('ask', 'workstation', { size: { columns: 91, rows: 23 } });
  const { run } = await fixture.event('run.output');
  await fixture.runner.resize(run, { columns: 77, rows: 11 });
  await fixture.runner.input(run, Buffer.from('hello\n'));
  await running;
  assert.match(outputOf(fixture, run), /^23 91\r\n(hello\r\n)?[\s\S]*11 77\r\ngot hello\r\n$/);
});

test('the transcript has every byte, and length and digest are recorded with it', async t => {
  const text = `printf '\\xff\\xfe\\0raw'\nhead -c 300000 /dev/zero | tr '\\0' x\nprintf 'no newline'\n`;
  const fixture = await openSteps(t, { 'show:bytes': { text } });
  const { run } = await fixture.run('bytes');
  const expected = Buffer.concat([
    Buffer.from([255, 254, 0]),
    Buffer.from(`raw${'x'.repeat(300_000)}no newline`),
  ]);
  assert.deepEqual(readFileSync(rawFile(fixture.paths, run)), expected);
  const exited = await fixture.event('run.exited');
  assert.equal(exited.bytes, expected.length);
  assert.equal(exited.sha256, createHash('sha256').update(expected).digest('hex'));
  const pieces = fixture.events.flatMap(event => (event.type === 'run.output' ? [event.bytes] : []));
  assert.deepEqual(Buffer.concat(pieces), expected, 'subscribers had them all');
  assert.deepEqual(Buffer.from(fixture.runner.transcript(run, 3, 3).bytes), Buffer.from('raw'));
  assert.equal(fixture.runner.transcript(run).complete, true);
});

test('the spool on the host is gone once the run is recorded here', async t => {
  const fixture = await openSteps(t, { 'step:make': MAKE });
  await fixture.run('make');
  await fixture.runner.close();
  const machine = localMachine('workstation', { spool: fixture.paths.jobs, workdir: fixture.paths.work });
  assert.deepEqual(await machine.jobs().finally(() => machine.close()), []);
});

test('a subscriber that never answers holds up neither the recording nor the run', async t => {
  const fixture = await openSteps(t, { 'show:loud': { text: 'seq 200000\n' } });
  const seen: RunEvent[] = [];
  fixture.runner.subscribe(event => {
    seen.push(event);
    return new Promise(() => {});
  });
  const { run, outcome } = await fixture.run('loud');
  assert.equal(outcome, 'done');
  assert.match(outputOf(fixture, run), /\r\n200000\r\n$/);
  assert.equal(seen.length, 1);
});

test('a subscriber that throws ends no run', async t => {
  const fixture = await openSteps(t, { 'show:it': {} });
  const warned = new Promise(resolve => process.once('warning', resolve));
  fixture.runner.subscribe(() => {
    throw new Error('a broken subscriber');
  });
  assert.equal((await fixture.run('it')).outcome, 'done');
  assert.match(String(await warned), /broken subscriber/);
});

test('a full disk in the middle of a step: it goes on, the runner says so, and the end is collected later', async t => {
  const text = 'echo begun\nuntil test -e go; do sleep 0.05; done\nseq 100000\n';
  const first = await openSteps(t, { 'show:loud': { text }, 'show:other': {} });
  const running = first.run('loud');
  const { run } = await first.event('run.output');
  await first.runner.close();
  assert.equal((await running).outcome, 'lost', 'the runner has left it');
  const raw = rawFile(first.paths, run);
  renameSync(raw, `${raw}.aside`);
  symlinkSync('/dev/full', raw);
  const fixture = await first.reopen();
  const full = await fixture.run('loud');
  assert.deepEqual([full.outcome, full.code, full.run], ['lost', 'disk-full', run]);
  const next = await fixture.run('other');
  assert.equal(next.code, 'disk-full', next.reason);
  assert.match(next.reason, /the disk has no space left for .*: free some space/);
  rmSync(raw);
  renameSync(`${raw}.aside`, raw);
  fixture.touch('go');
  assert.equal((await fixture.run('loud')).outcome, 'done');
  assert.match(outputOf(fixture, run), /^begun\r\n1\r\n[\s\S]*\r\n100000\r\n$/);
});
