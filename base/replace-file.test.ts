import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { linkSync, readdirSync, readFileSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { replaceFile } from './replace-file.ts';
import { tempFolder } from './testing/temp-folder.ts';

test('a file is replaced behind its link, keeps its mode, and is never written in place', t => {
  const folder = tempFolder(t);
  const at = (name: string) => join(folder, name);
  replaceFile(at('keys/key'), 'old', 0o600);
  symlinkSync(at('keys/key'), at('soft'));
  linkSync(at('keys/key'), at('hard'));
  replaceFile(at('soft'), 'new');
  assert.deepEqual(
    ['keys/key', 'hard'].map(name => readFileSync(at(name), 'utf8')),
    ['new', 'old'],
  );
  assert.deepEqual(
    ['keys', 'keys/key'].map(name => statSync(at(name)).mode & 0o777),
    [0o700, 0o600],
  );
  assert.deepEqual(readdirSync(at('keys')), ['key']);
});

test('a pipe or a device is never replaced by a file', t => {
  const folder = tempFolder(t);
  const pipe = join(folder, 'pipe');
  execFileSync('mkfifo', [pipe]);
  assert.throws(() => replaceFile(pipe, 'text'), { code: 'usage' });
  assert.ok(statSync(pipe).isFIFO());
});

test('a file stays as it was if only a part of the new one fits', t => {
  const folder = tempFolder(t);
  const file = join(folder, 'plan');
  replaceFile(file, 'old', 0o400);
  const code = `const { replaceFile } = await import(process.argv[1]); replaceFile(process.argv[2], 'x'.repeat(9000));`;
  const node = [process.execPath, '--eval', code, import.meta.resolve('./replace-file.ts'), file];
  const { stderr } = spawnSync('prlimit', ['--fsize=4096', ...node], { encoding: 'utf8' });
  assert.match(stderr, /EFBIG/);
  assert.deepEqual([readFileSync(file, 'utf8'), readdirSync(folder)], ['old', ['plan']]);
  replaceFile(file, 'new');
  assert.deepEqual([readFileSync(file, 'utf8'), statSync(file).mode & 0o777], ['new', 0o400]);
});
