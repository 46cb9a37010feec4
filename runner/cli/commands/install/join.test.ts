/** `kfs install join --once` waits for machines that nobody has switched on yet. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { Armings } from '../../../install/arming.ts';
import { folderOf } from '../../../install/folder.ts';
import { CHECKOUT } from '../../../state.ts';

test('it ends when no armed machine is left', async t => {
  const root = mkdtempSync(join(tmpdir(), 'kfs-once-'));
  t.after(() => rmSync(root, { recursive: true, force: true }));
  const armings = new Armings(folderOf(join(root, 'os')));
  const machine = await armings.arm(
    {
      ...{ name: 'n2', mac: '52:54:00:00:00:02', address: '192.0.2.12' },
      ...{ disk: '/dev/vda', erase: false, time: [] },
    },
    new Date(Date.now() + 60_000),
    true,
  );
  const kfs = spawn(join(CHECKOUT, 'kfs'), ['--state', root, 'install', 'join', '--once'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  t.after(() => kfs.kill());
  const ended = once(kfs, 'exit');
  await once(kfs.stdout, 'data');
  assert.equal(await Promise.race([ended, sleep(3000, 'waits')]), 'waits');
  await armings.disarm(machine);
  assert.deepEqual(await ended, [0, null]);
});
