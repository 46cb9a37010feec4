import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { tempFolder } from '../../../base/testing/temp-folder.ts';
import { IMAGE_PATH } from '../../../software/os-image/place.ts';
import { assertDecided, assertFits, assertRecent, lookAtRoot, packageChanges } from './roots.ts';

const PACKAGES = 'base-files 13.8\nceph-common 18.2.7+ds-1\nless 668-1\n';

const rootOf = (output: string) =>
  lookAtRoot({ name: 'n2', capture: async () => ({ status: 0, output, timedOut: false }) });

const fresh = await rootOf(`\n\n${PACKAGES}`);

test('new, changed, and removed packages are listed, without the boot loaders', async () => {
  const image = await rootOf(
    'abc\n\nbase-files 13.9\nceph-common 18.2.7+ds-1\nnut-client 2.8\nshim-signed 1\n',
  );
  assert.deepEqual([fresh.digest, image.digest], ['', 'abc']);
  assert.deepEqual(packageChanges(fresh, image), [
    { name: 'base-files', from: '13.8', to: '13.9' },
    { name: 'less', from: '668-1', to: undefined },
    { name: 'nut-client', from: undefined, to: '2.8' },
  ]);
  assertFits(fresh, image);
});

test('a machine without the partitions is told its way', async () => {
  const small = await rootOf(`\nno-spare monitor-on-root \n${PACKAGES}`);
  assert.throws(() => assertFits(small, fresh), { message: /n2 .* without a spare root/, next: /--on/ });
  const monitor = await rootOf(`\nmonitor-on-root \n${PACKAGES}`);
  assert.throws(() => assertFits(monitor, fresh), /Ceph's monitor/);
});

test('an image from which the old root would be no way back is refused', async () => {
  for (const packages of [PACKAGES.replace('18.2.7', '1:20.2.4'), PACKAGES.replace('13.8', '14')]) {
    const image = await rootOf(`\n\n${packages}`);
    assert.throws(() => assertFits(fresh, image), /another major version/);
  }
});

test('a machine in its trial is left alone', async () => {
  const trying = await rootOf(`abc\non-trial\n${PACKAGES}`);
  assert.throws(() => assertDecided(trying), /n2 is still in a trial boot/);
  assertDecided(fresh);
});

test('an image that is older than 30 days, or has no date, is refused', t => {
  const mirror = tempFolder(t);
  mkdirSync(join(mirror, IMAGE_PATH), { recursive: true });
  assert.throws(() => assertRecent(mirror), { message: /unknown date/, next: 'kfs image build --fresh' });
  writeFileSync(join(mirror, IMAGE_PATH, 'packages.date'), '2027-01-01\n');
  assertRecent(mirror, Date.parse('2027-01-31'));
  assert.throws(() => assertRecent(mirror, Date.parse('2027-02-01')), /updates since 2027-01-01/);
});
