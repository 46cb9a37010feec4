import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { relocate } from './relocate.ts';

test('scripts and settings name the folder that they are in now, and nothing else changes', async t => {
  const folder = tempFolder(t);
  mkdirSync(join(folder, 'bin'));
  const [script, other] = [join(folder, 'bin', 'kubectl'), join(folder, 'data')];
  writeFileSync(script, 'ssh -F "/tmp/bücher/ssh/config" /tmp/bücher /tmp/bücher-2/x\n', { mode: 0o755 });
  const bytes = Buffer.from([0xff, 0, ...Buffer.from('/tmp/bücher'), 10]);
  writeFileSync(other, bytes);
  await relocate([join(folder, 'bin'), other], { '/tmp/bücher': '/home/$&/new' });
  assert.equal(
    readFileSync(script, 'utf8'),
    'ssh -F "/home/$&/new/ssh/config" /home/$&/new /tmp/bücher-2/x\n',
  );
  assert.equal(statSync(script).mode & 0o777, 0o755);
  assert.deepEqual(readFileSync(other), bytes);
});

test('a checkout and the state folder in it each go to their own new place', async t => {
  const folder = tempFolder(t);
  const file = join(folder, 'greeting');
  writeFileSync(file, '/a (1) /a (1)/.kfs/pki /a (1)/.kfs-2 /etc/a (1)\n');
  await relocate([file], { '/a (1)': '/b', '/a (1)/.kfs': '/a (1)/state' });
  assert.equal(readFileSync(file, 'utf8'), '/b /a (1)/state/pki /b/.kfs-2 /etc/a (1)\n');
});
