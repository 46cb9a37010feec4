/** `kfs run` as a person has it: in a terminal, left by Ctrl-C, read through a pipe. */
import assert from 'node:assert/strict';
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { execa } from 'execa';
import pty from 'node-pty';
import { assertFails, KFS, ownBook } from '../cluster/testing/kfs.ts';
import { fence } from '../runner/book/testing/books.ts';
import { eventually } from '../runner/machine/testing/sshd.ts';

const CHAPTER = [
  fence(
    'event="secret" on="workstation" timeout="1m"',
    'read -r -s -p "Password: " word\necho "$word" >word',
  ),
  fence('check="secret"', 'test -s word'),
  fence('event="long" on="workstation" timeout="2m"', 'echo begun\nsleep 90\ntouch went-on'),
  fence('check="long"', 'test -e went-on'),
  fence('event="stick" on="workstation" hands="1m"', '# Plug in the stick.'),
  fence('check="stick"', 'true'),
  fence('show="talks" on="workstation"', 'for _ in $(seq 450); do echo "at work"; sleep 0.2; done'),
  fence('show="other" on="workstation"', 'echo hello'),
].join('\n');

function openBook(t: TestContext) {
  const { kfs, paths } = ownBook(t, CHAPTER);
  return { argv: kfs.argv, kfs, work: paths.work };
}

/** A terminal with `kfs` in it. */
function terminal(t: TestContext, argv: string[]) {
  const child = pty.spawn(KFS, argv, { name: 'xterm', cwd: '/', encoding: null, cols: 100, rows: 30 });
  const seen = { text: '' };
  const exited = new Promise<number>(resolve => child.onExit(({ exitCode }) => resolve(exitCode)));
  child.onData(data => {
    seen.text += data.toString();
  });
  t.after(() => child.kill('SIGKILL'));
  const until = (text: string) => eventually(() => seen.text.includes(text), 60_000);
  return { seen, until, exited, type: (text: string) => child.write(text) };
}

test('a password that a step asks for reaches it, and is shown nowhere', { timeout: 120_000 }, async t => {
  const { argv, work } = openBook(t);
  const { seen, until, exited, type } = terminal(t, argv('run', 'secret'));
  await until('Password:');
  type('pa55word\r');
  assert.equal(await exited, 0, seen.text);
  assert.equal(readFileSync(join(work, 'word'), 'utf8'), 'pa55word\n');
  assert.doesNotMatch(seen.text, /pa55word/);
});

test('without a terminal the same step ends at once, and why is said', { timeout: 120_000 }, t => {
  const { exitCode, all } = openBook(t).kfs('run', 'secret');
  assert.equal(exitCode, 1, all);
  assert.match(all, /failed: exit status 1: .*tried to read input, but without a terminal there is none/);
});

test('what a person has to do stands in the terminal; Enter says that it is done', {
  timeout: 120_000,
}, async t => {
  const { argv, kfs } = openBook(t);
  const first = terminal(t, argv('run', 'stick'));
  await first.until('Press Enter');
  assert.match(first.seen.text, /Plug in the stick\./);
  first.type('\x03');
  assert.equal(await first.exited, 130, first.seen.text);
  assert.equal(kfs('run', 'other').exitCode, 0, 'nothing is busy');
  const second = terminal(t, argv('run', 'stick'));
  await second.until('Press Enter');
  second.type('\r');
  assert.equal(await second.exited, 0, second.seen.text);
});

test('Ctrl-C leaves a step running, says so, and how it is ended', { timeout: 120_000 }, async t => {
  const { argv, kfs, work } = openBook(t);
  const { seen, until, exited, type } = terminal(t, argv('run', 'long'));
  await until('long (workstation)');
  await eventually(() => existsSync(work));
  await new Promise(resolve => setTimeout(resolve, 2000));
  type('\x03');
  assert.equal(await exited, 130, seen.text);
  assert.match(seen.text, /long is still running on workstation\..*run long.*stop long/s);
  assert.doesNotMatch(seen.text, /nothing to run/);
  assert.match(kfs.ok('stop', 'other'), /none of these steps is running. Running now: long \(workstation\)/);
  assert.match(kfs.ok('stop', 'long'), /long {2}workstation {2}stopped/);
  assert.match(kfs.ok('stop'), /^no step is running/);
  assert.ok(!existsSync(join(work, 'went-on')));
});

test('a step is stopped from another terminal while `kfs run` follows it', { timeout: 120_000 }, async t => {
  const { argv, kfs } = openBook(t);
  const { until, exited, seen } = terminal(t, argv('run', '--verbose', 'long'));
  await until('begun');
  assert.equal(JSON.parse(kfs.ok('stop', '--json'))[0].outcome, 'stopped');
  assert.equal(await exited, 1, seen.text);
});

/** Closes the pipe while the step still writes to it, however late that is. */
function leaveByPipe(argv: string[]) {
  const child = execa(KFS, argv, { stdin: 'ignore', buffer: { stdout: false }, reject: false });
  child.stdout.on('data', (bytes: Buffer) => bytes.includes('at work') && child.stdout.destroy());
  return child;
}

test('`kfs run | head` does not end as if all were well', { timeout: 120_000 }, async t => {
  const { argv, kfs } = openBook(t);
  assertFails(await leaveByPipe(argv('run', '--verbose', 'talks')), 130, /talks is still running/);
  kfs.ok('stop');
});

test('`kfs stop` asks again if the supervisor has missed its request', { timeout: 120_000 }, async t => {
  const { argv, work } = openBook(t);
  await leaveByPipe(argv('run', '--verbose', 'talks'));
  const [job = ''] = globSync(join(work, '../jobs/jobs/*'));
  const supervisor = Number(readFileSync(join(job, 'pid'), 'utf8'));
  process.kill(supervisor, 'SIGSTOP');
  const stopping = execa(KFS, argv('stop'), { reject: false });
  await execa('head', ['--lines=1', join(job, 'ctl')]);
  process.kill(supervisor, 'SIGCONT');
  assert.match((await stopping).stdout, /stopped: you stopped the step/);
});
