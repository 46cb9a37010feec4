/** What goes to the cluster, and what must not. */

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { replaceFile } from '../../../base/replace-file.ts';
import { tempFolder } from '../../../base/testing/temp-folder.ts';
import { programId, softwareBundle } from './bundles.ts';

test('of the software, only what has changed is sent', async () => {
  const mirror = tempFolder();
  const [old, current] = ['a', 'b'].map(digit => digit.repeat(64)) as [string, string];
  writeFileSync(join(mirror, 'SHA256SUMS'), `${current}  etcd/etcd\n${current}  etcd/etcdctl\n`);
  const there = { 'etcd/etcd': current, 'etcd/etcdctl': old, 'etcd/former': old };
  const { files, outdated } = await softwareBundle(mirror, there);
  assert.deepEqual(files, [`--directory=${mirror}`, 'etcd/etcdctl']);
  assert.deepEqual(outdated, ['etcd/former']);
});

test('a changed file in a folder of the program makes it another program', () => {
  const folder = tempFolder();
  const file = join(folder, 'runner', 'run', 'step.ts');
  replaceFile(file, 'one');
  const before = programId(folder, ['runner']);
  assert.equal(programId(folder, ['runner']), before);
  writeFileSync(file, 'another');
  assert.notEqual(programId(folder, ['runner']), before);
});
