/** `kfs install arm` with a book that only writes configs. */

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { replaceFile } from '../../base/replace-file.ts';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { IMAGE_PATH } from '../../software/os-image/place.ts';

const PAGE = `---
title: One
---

\`\`\`sh step="os-config" on="workstation" for="all"
mkdir -p "$KFS_STATE/os"
echo "$KFS_MAC $KFS_DISK" >> "$KFS_STATE/os/$KFS_MACHINE.ign"
\`\`\`

\`\`\`sh check="os-config"
test -s "$KFS_STATE/os/$KFS_MACHINE.ign"
\`\`\`
`;

test('other hardware under a known name is armed with a config for that hardware', t => {
  const cwd = tempFolder(t);
  const read = (file: string) => readFileSync(join(cwd, file), 'utf8');
  const put = (file: string, text: string) => replaceFile(join(cwd, file), text);
  const at = ['--book', join(cwd, 'book'), '--state', cwd];
  const kfs = (words: string) => execFileSync(join(CHECKOUT, 'kfs'), [...at, ...words.split(' ')]);
  put('book/docs/1-one.mdx', PAGE);
  put('book/book.yaml', 'hooks: { config: os-config }');
  put(`mirror/${IMAGE_PATH}/os.raw.zst`, '');
  const machine = 'mac=52:54:00:00:00:01,address=192.0.2.21,disk=/dev/sda,data=/dev/sdb';
  kfs(`plan init --subnet 192.0.2.0/24 --workstation 192.0.2.10 --machine ${machine}`);
  kfs('install arm n1');
  for (const [old, now] of [
    ['00:00:01', '00:00:99'],
    ['/dev/sdb', '/dev/sdc'],
    ['/dev/sda', '/dev/nvme0n1'],
  ] as const) {
    put('cluster.yaml', read('cluster.yaml').replace(old, now));
    kfs('install arm n1');
  }
  assert.equal(
    read('os/n1.ign'),
    '52:54:00:00:00:01 /dev/sda\n52:54:00:00:00:99 /dev/sda\n52:54:00:00:00:99 /dev/nvme0n1\n',
  );
});
