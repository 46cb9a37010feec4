import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { linkSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { replaceFile } from './replace-file.ts';

test('a file is replaced behind its link, keeps its mode, and is never written in place', t => {
  const folder = mkdtempSync(join(tmpdir(), 'kfs-replace-'));
  t.after(() => rmSync(folder, { recursive: true }));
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
  const folder = mkdtempSync(join(tmpdir(), 'kfs-replace-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const pipe = join(folder, 'pipe');
  execFileSync('mkfifo', [pipe]);
  assert.throws(() => replaceFile(pipe, 'text'), { code: 'usage' });
  assert.ok(statSync(pipe).isFIFO());
});
