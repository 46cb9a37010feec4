import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { replaceFile } from '../../base/replace-file.ts';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { takeOwnership } from '../../runner/journal/owner.ts';
import { statePaths } from '../../runner/state.ts';
import { assertFails, kfsIn } from '../testing/kfs.ts';

function labState(t: TestContext) {
  const paths = statePaths(tempFolder(t));
  const files = [
    join(paths.lab, 'machines/n1/disk0.img'),
    paths.plan,
    join(paths.pki, 'ca.pem'),
    join(paths.mirror, 'file'),
  ];
  const fill = (text: string) => {
    for (const file of files) replaceFile(file, text);
  };
  fill('then');
  mkdirSync(dirname(paths.journal));
  return { paths, files, fill, kfs: kfsIn(paths.root) };
}

test('a saved state has journal, keys and plan in it, and a restore makes them fit the disks again', t => {
  const { paths, files, fill, kfs } = labState(t);
  kfs.ok('lab', 'save', 'etcd');
  fill('now');
  mkdirSync(paths.work);
  kfs.ok('lab', 'restore', 'etcd');
  assert.equal(
    files.map(file => readFileSync(file, 'utf8')).join(),
    'then,then,then,now',
    'all but the mirror',
  );
  assert.equal(existsSync(paths.work), false, 'what came later is gone');
});

test('under a runner that works in the state folder nothing is saved or restored', t => {
  const { paths, kfs } = labState(t);
  t.after(takeOwnership(paths.journal).release);
  for (const what of ['save', 'restore'])
    assertFails(kfs('lab', what, 'etcd'), 3, new RegExp(`another runner, process ${process.pid}, is using`));
});
