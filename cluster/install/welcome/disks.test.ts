import assert from 'node:assert/strict';
import { test } from 'node:test';
import { execaSync } from 'execa';
import { chooseUnattended, parseDisks } from './disks.ts';

test('of what a machine says, only well-formed lines count', () => {
  const text = [
    'disk /dev/disk/by-serial/DISK0-n2 21474836480 512 empty 0',
    'disk /dev/sda; reboot 21474836480 512 empty 0',
    'disk /dev/../etc/passwd 21474836480 512 empty 0',
    'disk /dev/$(id) 21474836480 512 empty 0',
    'card 52:54:00:77:00:12',
  ].join('\n');
  assert.deepEqual(parseDisks(text), [
    { path: '/dev/disk/by-serial/DISK0-n2', size: 20 * 2 ** 30, sector: 512, empty: true, turns: false },
  ]);
});

test('a PC with anything on one disk keeps its empty disks, too', () => {
  for (const flag of ['', ' usb']) {
    const disks = parseDisks(
      `disk /dev/sda 536870912000 512 used 0${flag}\ndisk /dev/sdb 536870912000 512 empty 0`,
    );
    assert.match(chooseUnattended(disks) as string, /isn't empty.*sda, 500 GiB, in use/);
  }
});

test('a machine tells which disks are on USB or failing, and leaves out its stick', () => {
  const script = `. ../../../software/os-image/dracut/35kfs/kfs-disk.sh; . <(sed -n '/^describe() {/,/^}/p' describe.sh)
    own_disks() { echo /dev/stick /dev/case /dev/worn /dev/good; }; permanent_name() { echo "$1"; }; is_empty() { :; }
    lsblk() { case $* in *stick) echo 1 0 usb ;; *case) echo 0 0 usb ;; *) echo '0 0 ' ;; esac; }
    blockdev() { if [[ $1 == --getss ]]; then echo 512; else echo 256000000000; fi; }
    timeout() { if [[ $* == *worn ]]; then echo '{"smart_status": {"passed": false}}'; fi; }
    describe`;
  const disks = parseDisks(execaSync('bash', ['-uc', script], { cwd: import.meta.dirname }).stdout);
  assert.deepEqual(
    disks.map(({ path, removable, smart }) => [path, removable ?? smart]),
    [
      ['/dev/case', true],
      ['/dev/worn', 'failing'],
      ['/dev/good', undefined],
    ],
  );
});
