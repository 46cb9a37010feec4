import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { it } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { onEachHost, runJob, testWorkstation } from './testing/hosts.ts';

/** As sudo and ssh do. */
const FLUSH = `python3 -c '
import sys, termios, time
time.sleep(0.5)
termios.tcflush(0, termios.TCIFLUSH)
print(sys.stdin.readline() or "none")'`;

/** Looks whether there is input, in the mode in which sudo has the terminal, and does not wait for any. */
const PASSES_ON = `python3 -c '
import select, termios, time, tty
time.sleep(1)
before = termios.tcgetattr(0)
tty.setraw(0, termios.TCSANOW)
there = select.select([0], [], [], 0.5)[0]
termios.tcsetattr(0, termios.TCSANOW, before)
print("something" if there else "nothing")'`;

/** Watches the terminal and something else, as ssh and sudo do, and goes on when that has come. */
const WATCHES = `python3 -c '
import os, select
child = os.popen("sleep 2")
print("typed" if 0 in select.select([0, child], [], [])[0] else "nothing")'`;

/**
 * Leaves a shell that waits in a terminal of its own, as tmux does: only after the program that started it has gone.
 * As long as that one lives in the step's terminal, it could pass on what is typed, as sudo does.
 */
const APART = `python3 -c '
import os, pty, time
starter = os.getpid()
if os.fork() == 0:
    os.setsid()
    while os.getppid() == starter:
        time.sleep(0.01)
    shell, terminal = pty.fork()
    if shell == 0:
        os.execlp("bash", "bash", "-c", "read -r word")
    time.sleep(2.5)
    os.kill(shell, 9)'
sleep 2
echo nothing`;

const POLL = `python3 -c '
import os, select
poll = select.poll()
poll.register(0, select.POLLIN)
poll.poll()
print(os.read(0, 9).decode() or "none")'`;

const EDITS = `python3 -c '
import readline
try: input("Name: ")
except EOFError: print("none")'`;

/** What waits for input in one way or another, and what it has to say when there is none. */
const READERS: [what: string, script: string, said: RegExp][] = [
  ['read', 'read -r answer || echo "none: $?"', /^none: 1\n$/],
  ['a password', 'read -r -s -p "Password: " word || echo "none: $?"', /^Password: none: 1\n$/],
  ['one after another', 'cat; cat </dev/tty; read -r x || echo "none: $?"', /^none: 1\n$/],
  ['a program that throws away what was typed before it asks', FLUSH, /^none\n$/],
  ['a line that can be edited', 'read -r -e answer || echo "none: $?"', /none: 1\n$/],
  ['such a line of another program', EDITS, /^Name: .*none\n$/s],
  ['a program that first waits until there is input', POLL, /^none\n$/],
];

onEachHost('a step that reads where nobody can type, on', on => {
  for (const [what, script, said] of READERS) {
    it(`gets an end of file instead of waiting: ${what}`, async () => {
      const { text, ending } = await runJob(on.machine, script, { unattended: true, timeoutMs: 60_000 });
      assert.ok(ending.how === 'exited' && ending.asked, JSON.stringify(ending));
      assert.match(text, said);
    });
  }

  for (const [what, script] of [
    ['it passes on what is typed, as sudo does', PASSES_ON],
    ['it waits for something else as well', WATCHES],
    ['only a shell in another terminal waits', APART],
  ] as const) {
    it(`finds nothing in the terminal if ${what}`, async () => {
      const { ending, text } = await runJob(on.machine, script, { unattended: true });
      assert.ok(ending.how === 'exited' && !ending.asked, JSON.stringify(ending));
      assert.equal(text, 'nothing\n');
    });
  }

  it('has no pages to turn', async () => {
    const { text } = await runJob(on.machine, 'echo "$PAGER"', { unattended: true });
    assert.equal(text, 'cat\n');
  });

  it('is told from one that does not read', async () => {
    const { ending, text } = await runJob(on.machine, 'sleep 0.7; echo done', { unattended: true });
    assert.ok(ending.how === 'exited' && ending.status === 0 && !ending.asked, JSON.stringify(ending));
    assert.equal(text, 'done\n');
  });
});

it('a shell in another terminal does not count when the step ends during the look', async t => {
  const dir = tempFolder(t);
  const job = basename(dir);
  const shell = spawn('script', ['-qc', 'echo ready; read -r word', '/dev/null'], {
    detached: true,
    env: { ...process.env, KFS_JOB: job, SHELL: '/bin/bash' },
  });
  t.after(() => shell.stdin.end('\n'));
  await once(shell.stdout, 'data');
  writeFileSync(join(dir, 'stage'), `${spawnSync('true').pid}\n`);
  const look = spawnSync('bash', [join(import.meta.dirname, 'supervisor', 'reap.sh'), job, dir, 'reading']);
  assert.equal(look.status, 1);
});

it('a step that reads late gets an end of file within seconds, too', async t => {
  const machine = await testWorkstation(t);
  const script = 'sleep 24; SECONDS=0; read -r word || echo "$SECONDS"';
  const { text } = await runJob(machine, script, { unattended: true });
  assert.ok(Number(text) < 8, `${text} s`);
});
