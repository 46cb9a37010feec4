/** `kfs run` as a person has it: in a terminal, left by Ctrl-C, read through a pipe. */
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { execa } from 'execa';
import pty from 'node-pty';
import { bookFolder, fence } from '../runner/book/testing/books.ts';
import { eventually } from '../runner/machine/testing/sshd.ts';
import { CHECKOUT } from '../runner/state.ts';

const KFS = join(CHECKOUT, 'kfs');

const CHAPTER = [
  '---\ntitle: T\n---\n',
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
  const book = bookFolder(t, { 'content/docs/1/1-one.mdx': CHAPTER });
  const state = join(book, 'state');
  const argv = (...words: string[]) => ['--state', state, '--book', book, ...words];
  const kfs = (...words: string[]) => {
    const { status, stdout, stderr } = spawnSync(KFS, argv(...words), { encoding: 'utf8', input: '' });
    return { status, said: stdout + stderr };
  };
  return { argv, kfs, work: join(state, 'work') };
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
  const { status, said } = openBook(t).kfs('run', 'secret');
  assert.equal(status, 1, said);
  assert.match(said, /failed: exit status 1: .*tried to read input, but without a terminal there is none/);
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
  assert.equal(kfs('run', 'other').status, 0, 'nothing is busy');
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
  assert.match(
    kfs('stop', 'other').said,
    /none of these steps is running. Running now: long \(workstation\)/,
  );
  const stopped = kfs('stop', 'long');
  assert.equal(stopped.status, 0, stopped.said);
  assert.match(stopped.said, /long {2}workstation {2}stopped/);
  assert.match(kfs('stop').said, /^no step is running/);
  assert.ok(!existsSync(join(work, 'went-on')));
});

test('a step is stopped from another terminal while `kfs run` follows it', { timeout: 120_000 }, async t => {
  const { argv, kfs } = openBook(t);
  const { until, exited, seen } = terminal(t, argv('run', '--verbose', 'long'));
  await until('begun');
  const { status, said } = kfs('stop', '--json');
  assert.equal(status, 0, said);
  assert.equal(JSON.parse(said)[0].outcome, 'stopped');
  assert.equal(await exited, 1, seen.text);
});

/** Closes the pipe while the step still writes to it, however late that is. */
async function leaveByPipe(argv: string[]) {
  const child = spawn(KFS, argv, { stdio: ['ignore', 'pipe', 'pipe'] });
  let told = '';
  child.stderr.on('data', (bytes: Buffer) => {
    told += bytes.toString();
  });
  child.stdout.on('data', (bytes: Buffer) => bytes.includes('at work') && child.stdout.destroy());
  const [code] = await once(child, 'close');
  return { code, told };
}

test('`kfs run | head` does not end as if all were well', { timeout: 120_000 }, async t => {
  const { argv, kfs } = openBook(t);
  const { code, told } = await leaveByPipe(argv('run', '--verbose', 'talks'));
  assert.equal(code, 130, `kfs run ended with ${code}: ${told}`);
  assert.match(told, /talks is still running/);
  const { status, said } = kfs('stop');
  assert.equal(status, 0, `kfs stop ended with ${status}: ${said}`);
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
