import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { execaSync } from 'execa';

const bash = (script: string) =>
  execaSync('bash', ['-euc', `. ./kfs-disk.sh; . ./kfs-wait.sh; ${script}`], {
    cwd: join(import.meta.dirname, 'dracut/35kfs'),
  }).stdout;

test("Ceph's partition begins where installed machines have it", () => {
  const starts = [39 * 2 ** 30, 40 * 2 ** 30, 256e9, 2e12].map(bytes =>
    bash(`osd_start ${bytes} || echo none`),
  );
  assert.deepEqual(starts, ['none', ...[20, 55, 380].map(gib => String(gib * 2 ** 21))]);
});

test('a wait says what it is for, and ends', () => {
  const clock = 'unset SECONDS; SECONDS=0; say() { echo "$*"; }; sleep() { SECONDS=$((SECONDS + 1)); };';
  assert.equal(
    bash(`${clock} wait_for 20 "a disk" false || echo late`),
    'waiting for a disk (17 s left)\nwaiting for a disk (7 s left)\nlate',
  );
  assert.equal(bash(`${clock} wait_for 20 "a disk" let 'SECONDS == 2' && echo there`), 'there');
});
