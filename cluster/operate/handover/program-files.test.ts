import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { CHECKOUT } from '../../../runner/state.ts';
import { programFiles } from './program-files.ts';

test('the files of the program run a step of the book where nothing else of the project is', t => {
  const folder = mkdtempSync(join(tmpdir(), 'kfs-program-'));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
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
