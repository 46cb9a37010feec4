import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ptyShell } from './shell.ts';

/** The exit status of a bash whose terminal is closed after it has run these commands. */
async function closedAfter(commands: string): Promise<number> {
  const script = `${commands}; echo ready; while ((SECONDS < 30)); do sleep 0.1; done`;
  const shell = ptyShell('bash', ['-c', script], { columns: 80, rows: 24 }, '/');
  await new Promise(ready => shell.onData(ready));
  const ended = new Promise<number>(resolve => shell.onExit(resolve));
  shell.kill();
  return ended;
}

test('a shell that misses the first hang-up gets another, and can tidy up', async () => {
  assert.equal(await closedAfter(`trap 'trap "exit 7" HUP' HUP`), 7);
});

test('a shell that ignores hang-ups is killed', async () => {
  assert.equal(await closedAfter(`trap '' HUP`), 128 + 9);
});
