import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';
import { tempFolder } from '../../../base/testing/temp-folder.ts';
import { CHECKOUT } from '../../../runner/state.ts';
import { programFiles } from './program-files.ts';

test('the files of the program run a step of the book where nothing else of the project is', t => {
  const folder = tempFolder(t);
  const pack = ['--create', '--dereference', `--directory=${CHECKOUT}`, '--files-from=-'];
  const packed = execFileSync('tar', pack, { input: programFiles().join('\n'), maxBuffer: 2 ** 30 });
  execFileSync('tar', ['--extract', `--directory=${folder}`], { input: packed });
  const kfs = (...words: string[]) =>
    execFileSync(join(folder, 'kfs'), ['--state', join(folder, 'state'), ...words], {
      encoding: 'utf8',
      env: { HOME: folder, PATH: '/usr/bin:/bin' },
    });
  assert.match(kfs('run', 'first-step'), /✔ first-step/);
  assert.match(kfs('install', '--help'), /serve/);
  assert.match(kfs('mirror', '--help'), /serve/);
});
