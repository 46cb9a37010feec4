/** The guard, with a keeper that only writes its process number. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { noLab } from '../testing/support.ts';

for (const [when, pid] of [
  ['before its start time is there', '123'],
  ['when its start time is there already', '123 456\\n'],
])
  test(`the way out gets the keeper's process number, ${when}`, { skip: noLab }, t => {
    const run = tempFolder(t);
    const log = join(run, 'log');
    const keeper = ['bash', '-c', `printf '${pid}' >"$0"; sleep 1`, join(run, 'keeper.pid')];
    const uplink = ['printf', '%s', 'of @PID@'];
    const guard = join(import.meta.dirname, 'guard.sh');
    spawnSync('bash', [guard, 'unshare', run, log, ...uplink, '--', ...keeper]);
    assert.equal(readFileSync(log, 'utf8'), 'of 123');
  });
