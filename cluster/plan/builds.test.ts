import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { buildBelow, buildOf } from './builds.ts';
import { COMPONENTS, VERSIONS } from './versions.ts';

/** A checkout that pins these paths, each with a digest of one repeated digit. */
function checkout(t: TestContext, pins: Record<string, string>): string {
  const folder = tempFolder(t);
  mkdirSync(join(folder, 'software'));
  const lines = Object.entries(pins).map(([path, digit]) => `${digit.repeat(64)}  ${path}\n`);
  writeFileSync(join(folder, 'software/SHA256SUMS'), lines.join(''));
  return folder;
}

test('a build is another one when a program of that version has another digest, and only then', t => {
  const pins = {
    'cni-plugins/1.9.1/amd64/ptp': '1',
    'etcd/3.7.4/amd64/etcd': '2',
    'images/etcd/3.7.4/i': '3',
  };
  const before = checkout(t, pins);
  const after = checkout(t, { ...pins, 'etcd/3.7.4/amd64/etcd': '4' });
  assert.match(buildOf(before, 'etcd', '3.7.4'), /^[0-9a-f]{12}$/);
  assert.notEqual(buildOf(after, 'etcd', '3.7.4'), buildOf(before, 'etcd', '3.7.4'));
  assert.equal(buildOf(after, 'cni', '1.9.1'), buildOf(before, 'cni', '1.9.1'));
  assert.equal(buildBelow(after, 'images/'), buildBelow(before, 'images/'));
  assert.notEqual(buildBelow(after, ''), buildBelow(before, ''));
  assert.equal(buildOf(before, 'etcd', '3.6.9'), '', 'of what is not pinned nothing is known');
});

test('a newer edition is seen by a program that has read the older one', t => {
  const folder = checkout(t, { 'etcd/3.7.4/amd64/etcd': '2' });
  const before = buildOf(folder, 'etcd', '3.7.4');
  writeFileSync(join(folder, 'software/SHA256SUMS'), `${'5'.repeat(64)}  etcd/3.7.4/amd64/etcd\n`);
  assert.notEqual(buildOf(folder, 'etcd', '3.7.4'), before);
});

test("what is built of a Debian package is another build when the package's version is another", t => {
  const folder = checkout(t, {});
  mkdirSync(join(folder, 'software/keepalived'));
  const about = (version: string) =>
    writeFileSync(
      join(folder, 'software/keepalived/component.yaml'),
      `about: One\nversion: 2.3.3\ndebian:\n  version: ${version}\n`,
    );
  about('1:2.3.3-1');
  const before = buildOf(folder, 'keepalived', '2.3.3');
  assert.match(before, /^[0-9a-f]{12}$/);
  about('1:2.3.3-1+deb13u1');
  assert.notEqual(buildOf(folder, 'keepalived', '2.3.3'), before);
});

test('of every component that a plan has versions of, but for the compiler, this checkout knows a build', () => {
  for (const component of COMPONENTS.filter(name => name !== 'go'))
    assert.match(buildOf(CHECKOUT, component, VERSIONS[component]), /^[0-9a-f]{12}$/, component);
});
