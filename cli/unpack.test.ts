import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { chmodSync, cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { tempFolder } from '../base/testing/temp-folder.ts';
import { CHECKOUT } from '../runner/state.ts';

const folder = tempFolder();
chmodSync(folder, 0o755);
const cache = join(folder, 'cache');
mkdirSync(cache);
chmodSync(cache, 0o777);
const unpacked = join(cache, 'kfs', 'installed');

function write(file: string, text: string, mode = 0o644): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text, { mode });
}

/** The real `kfs`, with a Node that says which program it was given instead of running it. */
function project(root: string, modules: string): string {
  for (const file of ['kfs', 'cli/unpack.sh']) cpSync(join(CHECKOUT, file), join(root, file));
  write(join(root, 'cli', 'main.ts'), 'first');
  const node =
    '#!/bin/sh\nif [ "$1" = --version ]; then echo v24.0.0; else shift $(($# - 1)); echo "$1"; fi\n';
  write(join(modules, `node-linux-${process.arch}`, 'bin', 'node'), node, 0o755);
  return join(root, 'kfs');
}

/** The folder of the program that `kfs` hands over to; as a user who may not write everywhere. */
function runs(kfs: string): string {
  const user = process.getuid?.() === 0 ? { uid: 65534, gid: 65534 } : {};
  const env = { PATH: process.env.PATH, HOME: folder, XDG_CACHE_HOME: cache };
  const main = execFileSync(kfs, [], { cwd: '/', env, encoding: 'utf8', ...user }).trim();
  return main.replace('/cli/main.ts', '');
}

test('installed by npm it runs from a copy, with the packages below it before those beside it', () => {
  const modules = join(folder, 'app', 'node_modules');
  const root = join(modules, 'book');
  const kfs = project(root, modules);
  for (const name of ['one', 'two', '@scope/one', '@scope/two']) write(join(modules, name, 'is'), 'beside');
  for (const name of ['two', '@scope/two']) write(join(root, 'node_modules', name, 'is'), 'below');
  mkdirSync(join(modules, '.bin'));
  symlinkSync('../book/kfs', join(modules, '.bin', 'kfs'));

  const copy = runs(join(modules, '.bin', 'kfs'));
  assert.equal(dirname(copy), unpacked);
  const found = ['one', 'two', '@scope/one', '@scope/two'].map(name =>
    readFileSync(join(copy, 'node_modules', name, 'is'), 'utf8'),
  );
  assert.deepEqual(found, ['beside', 'below', 'beside', 'below']);
  assert.equal(readFileSync(join(copy, '.kfs-unpacked'), 'utf8'), join(unpacked, 'current'));
  assert.equal(runs(kfs), copy, 'a second start takes the same copy');
  assert.equal(runs(join(unpacked, 'current', 'kfs')), copy, 'and so does a step that calls kfs');

  write(join(root, 'cli', 'main.ts'), 'second');
  const newer = runs(kfs);
  assert.notEqual(newer, copy);
  const main = (where: string) => readFileSync(join(where, 'cli', 'main.ts'), 'utf8');
  assert.deepEqual([main(copy), main(newer), main(join(unpacked, 'current'))], ['first', 'second', 'second']);
});

test('a checkout that cannot be written runs from a copy too, and steps find it where it is', () => {
  const root = join(folder, 'checkout');
  const kfs = project(root, join(root, 'node_modules'));
  if (process.getuid?.() !== 0) chmodSync(root, 0o555);
  const copy = runs(kfs);
  chmodSync(root, 0o755);
  assert.equal(dirname(copy), unpacked);
  assert.equal(readFileSync(join(copy, '.kfs-unpacked'), 'utf8'), root);
});

test('kfs finds its checkout by a relative path, although the shell exports CDPATH', () => {
  const root = join(folder, "Anna's book");
  project(root, join(root, 'node_modules'));
  const env = { PATH: process.env.PATH, CDPATH: '.' };
  const main = execFileSync('sh', ["Anna's book/kfs"], { cwd: folder, env, encoding: 'utf8' });
  assert.equal(main, `${root}/cli/main.ts\n`);
});
