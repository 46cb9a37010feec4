import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parsePlan } from './load.ts';
import { ONE, replaced } from './testing/plans.ts';

const parsed = (from: string, to: string) => parsePlan(replaced(ONE, from, to), 'c');
const problems = (from: string, to: string) =>
  parsed(from, to)
    .issues.map(({ what }) => what)
    .join();

test('the signs that udev allows are kept, and any other is named', () => {
  const disk = '/dev/disk/by-id/usb-A+B_#1=2@3.4-0:0';
  assert.equal(parsed('/dev/vda', disk).plan?.machines[0]?.disk, disk);
  for (const sign of ' *$;\\é')
    assert.ok(problems('/dev/vda', `${disk}${sign}x`).includes(`character \`${sign}\``), sign);
});

test('a disk is erased only under a name that stays with it', () => {
  const erasing = (kind: string) => problems('/dev/vda', `/dev/disk/by-${kind}/1\n    contents: erase`);
  for (const kind of ['id', 'serial']) assert.equal(erasing(kind), '');
  for (const kind of ['diskseq', 'label', 'path', 'uuid']) assert.match(erasing(kind), /can move/);
  assert.match(problems('/dev/vdb', '/dev/disk/by-diskseq/2'), /Ceph erases.*can move/);
});
