/** `kfs install arm` with a book that only writes configs. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { replaceFile } from '../../base/replace-file.ts';
import { ONE } from '../../cluster/plan/testing/plans.ts';
import { ownBook } from '../../cluster/testing/kfs.ts';
import { fence } from '../../runner/book/testing/books.ts';
import { IMAGE_PATH } from '../../software/os-image/place.ts';

const IGNITION = '"$KFS_STATE/os/$KFS_MACHINE.ign"';
const WRITE = `mkdir -p "$KFS_STATE/os"\necho "$KFS_MAC $KFS_DISK" >> ${IGNITION}`;
const PAGE =
  fence('step="os-config" on="workstation" for="all"', WRITE) +
  fence('check="os-config"', `test -s ${IGNITION}`);

test('other hardware under a known name is armed with a config for that hardware', t => {
  const { kfs, paths } = ownBook(t, PAGE, { 'content/book.yaml': 'hooks: { config: os-config }' });
  replaceFile(join(paths.mirror, IMAGE_PATH, 'os.raw.zst'), '');
  let plan = ONE;
  for (const [old, now] of [
    ['', ''],
    ['00:00:01', '00:00:99'],
    ['/dev/vdb', '/dev/vdc'],
    ['/dev/vda', '/dev/nvme0n1'],
  ] as const) {
    plan = plan.replace(old, now);
    replaceFile(paths.plan, plan);
    kfs.ok('install', 'arm', 'n1');
  }
  assert.equal(
    readFileSync(join(paths.os, 'n1.ign'), 'utf8'),
    '52:54:00:00:00:01 /dev/vda\n52:54:00:00:00:99 /dev/vda\n52:54:00:00:00:99 /dev/nvme0n1\n',
  );
});
