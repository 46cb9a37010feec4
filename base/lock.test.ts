import assert from 'node:assert/strict';
import { once } from 'node:events';
import { join } from 'node:path';
import { test } from 'node:test';
import { setImmediate as yieldToOthers } from 'node:timers/promises';
import { execa } from 'execa';
import { withLock, withLockSync } from './lock.ts';
import { tempFolder } from './testing/temp-folder.ts';

const dir = tempFolder();

test('a lock excludes other processes until its holder is killed', async t => {
  const file = join(dir, 'killed.lock');
  const script = `(await import('${import.meta.resolve('./lock.ts')}')).tryLock(process.argv[1]);
    console.log('locked'); process.stdin.resume();`;
  const holder = execa(process.execPath, ['--input-type=module', '--eval', script, file], { reject: false });
  t.after(() => holder.kill());
  await once(holder.stdout, 'data');
  assert.throws(() => withLockSync(file, () => {}, 0), { code: 'state-busy' });
  holder.kill('SIGKILL');
  assert.ok(withLockSync(file, () => true));
});

test('tasks of one process take turns, also after one has failed', async () => {
  let count = 0;
  const increment = async () => {
    const before = count;
    await yieldToOthers();
    count = before + 1;
    if (count === 2) throw new Error('the second task fails');
  };
  await Promise.allSettled([1, 2, 3, 4].map(() => withLock(join(dir, 'turns.lock'), increment)));
  assert.equal(count, 4);
});

test('a signal ends the wait for a lock', async () => {
  const file = join(dir, 'awaited');
  const wait = () => withLock(file, () => assert.fail('it is held'), 60_000, AbortSignal.timeout(20));
  await withLock(file, () => assert.rejects(wait, { name: 'AbortError' }));
});
