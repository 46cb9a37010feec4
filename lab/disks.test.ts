import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { test } from 'node:test';
import { findProgram } from '../base/host-packages.ts';
import { tempFolder } from '../base/testing/temp-folder.ts';
import { refuseOtherSizes, wipeDisks } from './disks.ts';
import { labPaths, machinePaths } from './paths.ts';
import { DEFAULTS } from './spec.ts';
import { planOf } from './testing/support.ts';

test('another size for disks that are there is refused, the same size and disks to be made are not', async t => {
  const folder = tempFolder(t);
  const paths = labPaths(folder);
  const plan = await planOf(folder, 1);
  const files = machinePaths(paths, 'n1');
  const ask = (given: object) => refuseOtherSizes(paths, plan, DEFAULTS, given);
  ask({ disk: 30, data: 5 });
  await mkdir(files.root, { recursive: true });
  await writeFile(files.disk(0), '');
  ask({ disk: DEFAULTS.disk, data: 5 });
  assert.throws(() => ask({ disk: 30 }), { code: 'refused', message: /n1, .* 32 GiB/, next: /--erase/ });
});

test("wiping the data of a machine with one disk empties Ceph's partition, and no other byte", async t => {
  const folder = tempFolder(t);
  const machine = { ...(await planOf(folder, 1)).machines[0]!, data: [], osd: true };
  const files = machinePaths(labPaths(folder), 'n1');
  const MIB = 2 ** 20;
  await wipeDisks(machine, files, DEFAULTS, true);
  await mkdir(files.root, { recursive: true });
  await writeFile(files.disk(0), Buffer.alloc(5 * MIB, 'x'));
  execFileSync(findProgram('sfdisk')!, ['--quiet', files.disk(0)], {
    input: 'label: gpt\nstart=1M, size=1M, name=root\nsize=1M, name=osd\nsize=1M, name=etcd\n',
  });
  const expected = (await readFile(files.disk(0))).fill(0, 2 * MIB, 3 * MIB);
  await wipeDisks(machine, files, DEFAULTS, true);
  assert.ok(expected.equals(await readFile(files.disk(0))));
});
