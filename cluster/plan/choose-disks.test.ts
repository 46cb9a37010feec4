import assert from 'node:assert/strict';
import { test } from 'node:test';
import { chooseDisks, diskWarnings, type FoundDisk } from './choose-disks.ts';

const GIB = 2 ** 30;
const disk = (path: string, gib: number, more: Partial<FoundDisk> = {}): FoundDisk => ({
  ...{ path, size: gib * GIB, sector: 512, empty: true, turns: false },
  ...more,
});

function choice(disks: FoundDisk[], data?: string[]): string {
  const chosen = chooseDisks(disks, data);
  return typeof chosen === 'string'
    ? chosen
    : [`${chosen.disk} [${chosen.data}]`, ...chosen.notes].join('\n');
}

test('the system gets the smallest SSD that is large enough, and Ceph the other disks', () => {
  const found = [disk('BIG', 2000), disk('TURNS', 200, { turns: true }), disk('SMALL', 256), disk('TINY', 4)];
  assert.match(
    choice(found),
    /^SMALL \[BIG,TURNS\]\n.*than BIG, because it's smaller.*\nTINY stays unused.*8 GiB$/,
  );
  assert.match(choice(found.slice(0, 2)), /^BIG \[TURNS\]\n.*because it's an SSD$/);
});

test('a hard disk does where no SSD can start the system', () => {
  const found = [disk('B', 500, { turns: true }), disk('SECTORS', 200, { sector: 4096 })];
  assert.match(choice(found), /^B \[SECTORS\]\nB is the only disk/);
});

test("a laptop's cache gets neither the system nor Ceph, but a small data disk beside a small system disk is used", () => {
  assert.match(
    choice([disk('CACHE', 22), disk('MAIN', 238)]),
    /^MAIN \[system\]\n.*room for OS upgrades\nCACHE stays unused/,
  );
  assert.match(choice([disk('A', 40), disk('B', 10)]), /^A \[B\]/);
});

test('a single disk also serves Ceph, if it is large enough', () => {
  assert.match(choice([disk('A', 40)]), /^A \[system\]/);
  assert.match(choice([disk('A', 39)]), /^A \[\]\n.*\nthere is no room for Ceph: A has 39 GiB.*40 GiB/);
  assert.match(choice([disk('A', 32), disk('B', 64)], ['system']), /^B \[system\]/);
});

test('without a choice, each disk has its reason', () => {
  const found = [disk('A', 8), disk('B', 99, { removable: true }), disk('C', 99, { smart: 'failing' })];
  assert.match(
    choice(found),
    /A has 8 GiB, but a system disk needs 16 GiB; B is removable.*; C expects to fail/,
  );
  assert.match(choice([]), /no disk at all/);
});

test('what a choice costs later is a warning', () => {
  const port = '/dev/disk/by-path/pci-0000:00:17.0-ata-1.0';
  const found = [disk('/dev/sdb', 22), disk(port, 99, { removable: true }), disk('/dev/sdd', 99)];
  assert.match(
    diskWarnings(found, { disk: '/dev/sdb', data: [port] }).join('\n'),
    /^.*sdb .*upgrade --os.*\n.*sdb is a name that can change.*\n.*on USB\n.*named by its port.*$/,
  );
  assert.deepEqual(diskWarnings([disk('A', 28)], { disk: 'A', data: [] }), []);
});
