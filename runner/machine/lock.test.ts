import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import { eventually } from '../../base/testing/eventually.ts';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { onEachHost, testWorkstation } from './testing/hosts.ts';
import { anotherProcess } from './testing/process.ts';

onEachHost('the lock of', on => {
  it('is held by one runner at a time, and names it to the others', async () => {
    const lock = await on.machine.lock('the page,\nprocess 7');
    await assert.rejects(on.host.machine().lock('another'), {
      code: 'machine-locked',
      message: /in use by the page, process 7$/,
    });
    await assert.rejects(on.machine.lock('itself'), { code: 'machine-locked' });
    await lock.release();
    await lock.release();
    const next = await on.host.machine().lock('another');
    await next.release();
  });

  it('goes to one of many who ask at once', async () => {
    const asked = await Promise.allSettled(
      Array.from({ length: 5 }, (_, n) => on.host.machine().lock(`runner ${n}`)),
    );
    const locks = asked.flatMap(each => (each.status === 'fulfilled' ? [each.value] : []));
    assert.equal(locks.length, 1);
    await locks[0]?.release();
  });

  it('is free again when the process that held it is killed', async () => {
    const other = anotherProcess(
      on.host.recipe,
      "await machine.lock('the other process'); console.log('locked'); await new Promise(() => {});",
    );
    await other.said('locked');
    await assert.rejects(on.machine.lock('me'), { code: 'machine-locked', message: /the other process/ });
    await other.kill();
    await (await eventually(() => on.machine.lock('me').catch(() => undefined))).release();
  });
});

it('a host on which no file can be locked is not said to be in use', async t => {
  const dir = tempFolder(t);
  // As flock(1) ends on a network file system without locks.
  const flock = '#!/bin/sh\necho "flock: 9: No locks available" >&2\nexit 71\n';
  writeFileSync(join(dir, 'flock'), flock, { mode: 0o755 });
  t.mock.property(process, 'env', { ...process.env, PATH: `${dir}:${process.env.PATH}` });
  const machine = await testWorkstation(t);
  await assert.rejects(machine.lock('me'), { code: 'refused', message: /lock cannot be locked: .*No locks/ });
});
