import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { test } from 'node:test';
import { run } from './process.ts';

const GROUP = '/proc/self/autogroup';

test('a build yields to other programs, also where the kernel groups them by session', async () => {
  assert.ok(Number((await run(['nice'])).output) >= 10);
  if (!existsSync(GROUP)) return;
  const look = `for _ in $(seq 50); do grep 'nice 10' ${GROUP} && break; sleep 0.1; done`;
  assert.match((await run(['sh', '-c', look])).output, /nice 10/);
});
