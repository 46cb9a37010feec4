import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { execaSync } from 'execa';

const FOLDER = join(import.meta.dirname, 'dracut/35kfs');

const bash = (script: string) =>
  execaSync('bash', ['-euc', `. ./kfs-disk.sh; . ./kfs-wait.sh; ${script}`], {
    cwd: FOLDER,
  }).stdout;

test("Ceph's partition begins where installed machines have it", () => {
  const starts = [39 * 2 ** 30, 40 * 2 ** 30, 256e9, 2e12].map(bytes =>
    bash(`osd_start ${bytes} || echo none`),
  );
  assert.deepEqual(starts, ['none', ...[20, 55, 380].map(gib => String(gib * 2 ** 21))]);
});

test("an installation that was cut short still protects Ceph's partition", () => {
  const spared = (marked: string) =>
    bash(`machine=n1 disk=$(mktemp); trap 'rm "$disk"' EXIT
      blockdev() { echo 8; }; root_ca() { :; }; partition_of() { :; }
      write_mark "$disk" "${marked}"; has_mark "$disk"
      for start in '' 2048 4096; do spares_osd "$disk" "$start" && echo yes || echo no; done`).split('\n');
  assert.deepEqual(spared('2048'), ['no', 'yes', 'no']);
  assert.deepEqual(spared(''), ['yes', 'yes', 'yes']);
});

test('a wait says what it is for, and ends', () => {
  const clock = 'unset SECONDS; SECONDS=0; say() { echo "$*"; }; sleep() { SECONDS=$((SECONDS + 1)); };';
  assert.equal(
    bash(`${clock} wait_for 20 "a disk" false || echo late`),
    'waiting for a disk (17 s left)\nwaiting for a disk (7 s left)\nlate',
  );
  assert.equal(bash(`${clock} wait_for 20 "a disk" let 'SECONDS == 2' && echo there`), 'there');
});

test('the installer goes on only when the kernel has read the new partitions', () => {
  const installer = readFileSync(join(FOLDER, 'kfs-install.sh'), 'utf8');
  const reading = /^blockdev --flushbufs.*\n([\s\S]*?)\n\n/m.exec(installer)![1];
  const afterRefusals = (refusals: number) =>
    bash(`disk=/dev/sda known=old left=${refusals}; unset SECONDS; SECONDS=0
      say() { :; }; udevadm() { :; }; sleep() { SECONDS=$((SECONDS + 1)); }; fail() { echo "$1"; exit; }
      blockdev() { ((left-- <= 0)) && known=new; }
      ${reading}
      echo $known`);
  assert.deepEqual([0, 2, 1000].map(afterRefusals), [
    'new',
    'new',
    "the partitions of /dev/sda didn't appear",
  ]);
});
