import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { borrowedFolder } from '../base/borrowed.ts';
import { findProgram, missingPackages } from '../base/host-packages.ts';
import { cacheFolder } from '../software/builder/cache.ts';
import { insideEnv } from '../software/builder/inside.ts';
import { unshareProgram } from '../software/builder/namespaces.ts';
import { ensureSeed } from '../software/builder/seed.ts';
import { borrowTools, STEP_TOOLS, wrapper } from '../software/builder/tools.ts';
import { testFolder } from '../software/testing/folder.ts';
import { LAB_TOOLS } from './packages.ts';

const seed = await ensureSeed();

test("every tool starts with the seed's libraries alone", () => {
  for (const name of [...STEP_TOOLS, ...LAB_TOOLS]) {
    const script = wrapper(seed, name).replace('--library-path', '--list --library-path');
    const { status, stdout } = spawnSync('sh', ['-c', script], { encoding: 'utf8' });
    assert.equal(status, 0, name);
    assert.deepEqual(
      stdout.split('\n').filter(line => line.includes('=>') && !line.includes(seed)),
      [],
      name,
    );
  }
});

test("an install that isn't GNU's is replaced, until the host has GNU's", async t => {
  const folder = testFolder(t);
  mkdirSync(cacheFolder(), { recursive: true });
  symlinkSync(dirname(seed), cacheFolder('seed'));
  writeFileSync(join(folder, 'install'), '#!/bin/sh\necho "install (uutils coreutils) 0.8.0"', {
    mode: 0o755,
  });
  process.env.PATH = `${folder}:${process.env.PATH}`;
  assert.deepEqual(await borrowTools(['install', 'cp']), ['install', 'cp']);
  spawnSync('sh', ['-c', 'echo text | install /dev/stdin made'], { cwd: folder });
  assert.equal(readFileSync(join(folder, 'made'), 'utf8'), 'text\n');
  rmSync(join(folder, 'install'));
  assert.deepEqual(await borrowTools(['install', 'cp']), []);
  assert.ok(!existsSync(join(borrowedFolder(), 'install')));
});

test("an unshare without --map-auto, as on Ubuntu 22.04, is replaced by Debian's", async t => {
  const folder = testFolder(t);
  mkdirSync(cacheFolder(), { recursive: true });
  symlinkSync(dirname(seed), cacheFolder('seed'));
  writeFileSync(join(folder, 'unshare'), '#!/bin/sh\necho " -r, --map-root-user"', { mode: 0o755 });
  process.env.PATH = `${folder}:${process.env.PATH}`;
  assert.deepEqual(await borrowTools(['unshare']), ['unshare']);
  const env = insideEnv({});
  assert.match(spawnSync(unshareProgram(), ['--help'], { env, encoding: 'utf8' }).stdout, /--map-auto/);
  assert.ok(unshareProgram().startsWith(borrowedFolder()));
});

test("a borrowed tool is found, but isn't taken for its package", t => {
  testFolder(t);
  mkdirSync(borrowedFolder(), { recursive: true });
  writeFileSync(join(borrowedFolder(), 'kfs-lent'), '', { mode: 0o755 });
  assert.ok(findProgram('kfs-lent'));
  assert.equal(missingPackages([{ package: 'lent', why: '', probe: 'kfs-lent' }]).length, 1);
});
