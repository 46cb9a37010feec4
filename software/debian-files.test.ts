/** Fetches from Debian, in the true builder: `kfs test --full` runs it. */

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import type { KfsError } from '../base/errors.ts';
import { tempFolder } from '../base/testing/temp-folder.ts';
import { buildComponent } from './build.ts';
import { ensureBuilder } from './builder/builder.ts';
import { type Component, loadComponents } from './component.ts';

const skip = process.env.KFS_FULL ? false : 'fetches from Debian: kfs test --full';

function options(t: TestContext): Parameters<typeof buildComponent>[1] {
  const folder = tempFolder(t);
  return { builder: () => ensureBuilder(), folder: join(folder, 'out') };
}

const busybox = (): Component => loadComponents().find(({ name }) => name === 'busybox') ?? assert.fail();

test('a part from Debian comes with the version that it is', { skip }, async t => {
  const folder = await buildComponent(busybox(), options(t));
  assert.match(readFileSync(join(folder, 'packages.txt'), 'utf8'), /^busybox-static 1:1\.37\.0-\S+\n$/);
  assert.equal(execFileSync(join(folder, 'busybox'), ['echo', 'it runs'], { encoding: 'utf8' }), 'it runs\n');
});

test('a version that Debian does not have is refused with those that it has', { skip }, async t => {
  const { debian, ...rest } = busybox();
  const absent = { ...rest, debian: { ...(debian ?? assert.fail()), version: '9:9.9-9' } };
  await assert.rejects(buildComponent(absent, options(t)), (error: KfsError) => {
    assert.match(error.message, /fetching busybox-static 9:9\.9-9 from Debian/);
    assert.match(error.message, /the archive has these; debian\.version in component\.yaml/);
    assert.match(error.message, /busybox-static \| 1:1\.37\.0/);
    return true;
  });
});

test('a program that is built from the source of a package has only what its component asks for', {
  skip,
}, async t => {
  const keepalived = loadComponents().find(({ name }) => name === 'keepalived') ?? assert.fail();
  const folder = await buildComponent(keepalived, options(t));
  assert.match(readFileSync(join(folder, 'packages.txt'), 'utf8'), /^keepalived 1:2\.3\.3-\S+\n$/);
  // It writes its version to standard error.
  const version = ['sh', '-c', '/out/keepalived --version 2>&1'];
  const { output } = await (await ensureBuilder()).run(version, {
    binds: [{ from: folder, to: '/out' }],
  });
  assert.match(output, /Keepalived v2\.3\.3/);
  assert.doesNotMatch(output, /SNMP_V3|LVS /);
});

test('a root from Debian packages has their dependencies, and not what it leaves out', { skip }, async t => {
  const databases = loadComponents().find(({ name }) => name === 'databases') ?? assert.fail();
  const folder = await buildComponent(databases, options(t));
  assert.match(readFileSync(join(folder, 'packages.txt'), 'utf8'), /^libc6 /m);
  const names = execFileSync('tar', ['--list', '--file', join(folder, 'root.tar')], { encoding: 'utf8' });
  assert.match(names, /^\.\/usr\/lib\/postgresql\/17\/bin\/pg_amcheck$/m);
  assert.match(names, /^\.\/etc\/passwd$/m);
  assert.doesNotMatch(names, /usr\/share\/doc/);
});
