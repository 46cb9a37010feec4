import assert from 'node:assert/strict';
import { test } from 'node:test';
import { chooseDisks, type FoundDisk } from './choose-disks.ts';

const GIB = 2 ** 30;
const disk = (name: string, gib: number, more: Partial<FoundDisk> = {}): FoundDisk => ({
  ...{ path: `/dev/disk/by-serial/${name}`, size: gib * GIB, sector: 512, empty: true, turns: false },
  ...more,
});

test('the system gets the smallest flash disk that is large enough, data all other empty disks', () => {
  const found = [
    disk('BIG', 2000),
    disk('TURNS', 500, { turns: true }),
    disk('SMALL', 256),
    disk('STICK', 4),
  ];
  assert.deepEqual(chooseDisks(found), {
    disk: '/dev/disk/by-serial/SMALL',
    data: ['/dev/disk/by-serial/BIG', '/dev/disk/by-serial/TURNS'],
  });
});

test('a hard disk does where there is no flash disk', () => {
  const found = [disk('B', 500, { turns: true }), disk('SECTORS', 20, { sector: 4096 })];
  assert.deepEqual(chooseDisks(found), {
    disk: '/dev/disk/by-serial/B',
    data: ['/dev/disk/by-serial/SECTORS'],
  });
});

test('a PC with anything on one disk keeps its empty disks, too', () => {
  const used = disk('PHOTOS', 500, { empty: false });
  assert.match(chooseDisks([used, disk('NEW', 20)]) as string, /isn't empty.*PHOTOS, 500 GiB, in use/);
  assert.match(chooseDisks([disk('SMALL', 8)]) as string, /no empty disk of 16 GiB/);
  assert.match(chooseDisks([]) as string, /no disk at all/);
});

test('a single disk also serves Ceph, if it is large enough', () => {
  assert.deepEqual(chooseDisks([disk('A', 40)]), { disk: '/dev/disk/by-serial/A', data: ['system'] });
  assert.deepEqual(chooseDisks([disk('A', 39)]), { disk: '/dev/disk/by-serial/A', data: [] });
});
