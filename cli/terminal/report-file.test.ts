import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { reportFile } from './report-file.ts';

test('a report goes into a folder that was not there; what can hold none is refused at once', t => {
  const folder = tempFolder(t);
  const file = join(folder, 'new', 'deep', 'run.xml');
  const write = reportFile(file);
  write('one');
  reportFile(file)('two');
  assert.equal(readFileSync(file, 'utf8'), 'two');
  writeFileSync(join(folder, 'file'), '');
  for (const path of [folder, join(folder, 'file', 'run.xml')])
    assert.throws(() => reportFile(path), {
      code: 'usage',
      message: /can't be written \((EISDIR|ENOTDIR|EEXIST)\)/,
    });
});
