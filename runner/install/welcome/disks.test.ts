import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseDisks } from './disks.ts';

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
