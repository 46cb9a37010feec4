import assert from 'node:assert/strict';
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { replaceFile } from '../../base/replace-file.ts';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { packProject } from './pack-project.ts';

const PROJECT = {
  kfs: '#!/bin/sh\n',
  'package.json': '{"name":"book","version":"1.0.0"}',
  'package-lock.json': '{}',
  'runner/a file.ts': '',
};

for (const git of [true, false]) {
  test(`${git ? 'with' : 'without'} git, the archive unpacks to a checkout, and leaves out the reader’s keys`, async t => {
    const folder = tempFolder(t);
    const root = join(folder, 'project');
    for (const [name, text] of Object.entries({ ...PROJECT, 'my-state/pki/ca.key': 'secret' }))
      replaceFile(join(root, name), text, name === 'kfs' ? 0o755 : 0o644);
    if (git)
      for (const args of [['init'], ['add', ...Object.keys(PROJECT)]])
        await execa('git', args, { cwd: root });
    const archive = join(folder, 'book.tar.gz');
    assert.deepEqual(await packProject(root, 'book', archive), { locked: true });
    const { stdout } = await execa('tar', ['--extract', '--verbose', '--file', archive], { cwd: folder });
    assert.deepEqual(new Set(stdout.split('\n')), new Set(Object.keys(PROJECT).map(name => `book/${name}`)));
    assert.ok(statSync(join(folder, 'book', 'kfs')).mode & 0o100);
  });
}
