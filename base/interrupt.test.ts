import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

const PROGRAM = `
import { onInterrupt } from ${JSON.stringify(join(import.meta.dirname, 'interrupt.ts'))};
const stop = onInterrupt(signal => {
  console.log('first ' + signal);
  stop();
  setTimeout(() => { console.log('tidied'); process.exit(130); }, 1500);
});
setInterval(() => {}, 1000);
console.log('ready');
`;

async function started(): Promise<{ child: ChildProcess; said: () => string }> {
  const child = spawn(process.execPath, ['--input-type=module-typescript', '--eval', PROGRAM], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  let text = '';
  child.stdout.setEncoding('utf8').on('data', (chunk: string) => {
    text += chunk;
  });
  while (!text.includes('ready')) await once(child.stdout, 'data');
  return { child, said: () => text };
}

test('a Ctrl-C that arrives twice, as npx and timeout pass it on, counts once', async () => {
  const { child, said } = await started();
  child.kill('SIGINT');
  child.kill('SIGTERM');
  await sleep(100);
  child.kill('SIGINT');
  assert.deepEqual(await once(child, 'close'), [130, null]);
  assert.match(said(), /^ready\nfirst SIG(INT|TERM)\ntidied\n$/);
});

test('a second Ctrl-C ends the process at once', async () => {
  const { child, said } = await started();
  child.kill('SIGINT');
  while (!said().includes('first')) await sleep(20);
  await sleep(700);
  child.kill('SIGINT');
  assert.deepEqual(await once(child, 'close'), [null, 'SIGINT']);
  assert.equal(said(), 'ready\nfirst SIGINT\n');
});
