import assert from 'node:assert/strict';
import { mkdirSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { statePaths } from '../../runner/state.ts';
import { adviceOnBackup } from './unsaved.ts';

test('whoever has a backup is told when it lacks a key', t => {
  const root = tempFolder(t);
  const paths = statePaths(root);
  const write = (file: string, at: number) => {
    writeFileSync(file, '');
    utimesSync(file, at, at);
  };
  mkdirSync(join(paths.pki, 'machines'), { recursive: true });
  write(join(paths.pki, 'machines', 'n1.key'), 1000);
  assert.equal(adviceOnBackup(paths), undefined, 'there is no backup yet');
  write(join(root, 'backup-with-root.pem'), 900);
  assert.match(adviceOnBackup(paths) ?? '', /kfs run trust-backup/);
  write(join(root, 'backup.pem'), 1100);
  assert.equal(adviceOnBackup(paths), undefined);
});
