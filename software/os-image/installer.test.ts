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

test("`contents: erase` erases Windows, but no disk with a cluster's data", () => {
  const installer = readFileSync(join(FOLDER, 'kfs-install.sh'), 'utf8');
  const decision = /^keep=no\n[\s\S]*?^fi$/m.exec(installer)![0];
  const verdict = (partitions: string, signature: string, text = '') =>
    bash(`machine=n1 osd= disk=$(mktemp); trap 'rm "$disk"' EXIT; echo '${text}' >"$disk"
      lsblk() { printf '/dev/sda1 %s\\n' ${partitions}; }; wipefs() { echo ${signature}; }; value_of() { echo yes; }
      has_mark() { false; }; is_this_machine() { false; }; describe_disk() { :; }; say() { :; }
      fail() { echo refused; exit; }; forget_disk() { echo erased; }
      ${decision}`);
  assert.equal(verdict('Microsoft Basic', 'gpt'), 'erased');
  assert.equal(verdict('', 'LVM2_member', 'tags = []'), 'erased');
  assert.equal(verdict('bios ESP root etcd containers', 'gpt'), 'refused');
  assert.equal(verdict('', 'LVM2_member', 'tags = ["ceph.osd_fsid=1"]'), 'refused');
  assert.equal(verdict('', '', 'tags = ["ceph.osd_fsid=1"]'), 'erased', 'after wipefs');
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

test('the config is overwritten in place before it leaves the stick', () => {
  const installer = readFileSync(join(FOLDER, 'kfs-install.sh'), 'utf8');
  const functions = installer.match(/^(erase_config|leave_stick)\(\) \{$[\s\S]*?^\}$/gm)!.join('\n');
  // A second link to the file shows what stays in its blocks.
  const left = bash(`stick=$(mktemp -d) mac=m; trap 'rm -r "$stick"' EXIT; cd "$stick"; mkdir machines
    echo 'host key' >machines/m.ign; ln machines/m.ign blocks
    say() { :; }; sync() { :; }; umount() { :; }; sleep() { :; }; systemctl() { :; }
    ${functions.replaceAll('/run/stick', '.')}
    leave_stick; erase_config; ls machines; tr -d '\\0' <blocks`);
  assert.equal(left, 'm.done');
});

test('a disk is named by its serial number, or else by its port', () => {
  const named = (serials: string, links: string) =>
    bash(`dev=$(mktemp -d); trap 'rm -r "$dev"' EXIT; cd "$dev"; mkdir by-serial by-path; touch sda
      for link in ${links}; do ln -s ../sda "$link"; done
      eval "$(declare -f permanent_name | sed 's,/dev/disk/,,g')"
      lsblk() { printf '${serials}' | if [[ $* == *sda ]]; then sed 1q; else cat; fi; }; udevadm() { echo ata-1.0; }
      permanent_name sda`);
  const both = 'by-serial/S by-path/ata-1.0';
  assert.equal(named('0 S\\n0 T\\n', both), 'by-serial/S');
  assert.equal(named('0 S\\n1 S\\n', both), 'by-serial/S', "an eMMC's read-only boot areas share its number");
  assert.equal(named('0 S\\n0 S\\n', both), 'by-path/ata-1.0');
  assert.equal(named('0 S,1\\n', 'by-serial/S,1 by-path/ata-1.0'), 'by-path/ata-1.0');
  assert.equal(named('0 \\n', ''), 'sda');
});
