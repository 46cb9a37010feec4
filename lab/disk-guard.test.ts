/** What the installer does to a disk that is not empty: the book's own image, on a machine that starts in seconds. */
import assert from 'node:assert/strict';
import { readFile, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { before, describe, test } from 'node:test';
import { ensureBuilder } from '../software/builder/builder.ts';
import { copySparse } from './disks.ts';
import { machinePaths } from './paths.ts';
import type { LabPlan } from './spec.ts';
import { installFrom, loginOf, refusalOf, start, stickFor } from './testing/real-image.ts';
import { noLab, planOf, testLab } from './testing/support.ts';

/** Large enough for all partitions; the files are sparse. */
const SETTINGS = { memory: 1024, disk: 40, data: 1 };

/** What a disk from somewhere else may look like. */
const SOMEBODYS = `sfdisk --quiet disk0.img <<<'label: gpt
size=64MiB, name=family, type=L'
mke2fs -q -t ext4 -L photos -E offset=1048576 disk0.img 64M`;

describe('the installer', { skip: noLab, timeout: 3_600_000 }, () => {
  const { folder, lab } = testLab();
  let plan: LabPlan;
  const disk = () => machinePaths(lab.paths, 'n1').disk(0);
  const changed = async (file: string) => (await stat(file)).mtimeMs;

  before(async () => {
    plan = await planOf(folder, 1);
    await lab.up({ plan, settings: SETTINGS });
  });

  test('stops before a disk with something else on it, says what that is, and touches nothing', async () => {
    const builder = await ensureBuilder();
    const binds = [{ from: dirname(disk()), to: '/out' }];
    await builder.run(['bash', '-euc', SOMEBODYS], { binds, cwd: '/out' });
    const before = await changed(disk());
    const said = await refusalOf(lab, 'n1', await stickFor(plan.machines[0]!, folder));
    assert.match(said, /ubda isn't empty and doesn't contain n1 of this cluster/);
    assert.match(said, /photos +family/);
    assert.match(said, /contents: erase/);
    assert.equal(await changed(disk()), before);
  });

  test('erases it when the plan says so, and takes the host key off the stick', async () => {
    const stick = await stickFor(plan.machines[0]!, folder, { erase: true, osd: true });
    const hostKey = (await readFile(join(folder, 'host'))).toString('base64');
    assert.ok((await readFile(stick)).includes(hostKey));
    assert.match(await installFrom(lab, 'n1', stick), /erasing \/dev\/ubda, because the plan says so/);
    assert.ok(!(await readFile(stick)).includes(hostKey), "the stick's raw bytes still hold the host key");
    await start(lab, 'n1');
    const login = await loginOf(lab, 'n1', folder);
    assert.equal(await login('systemctl is-system-running --wait'), 'running');
    await login('sudo install -o 901 /dev/stdin /var/lib/etcd/member <<<revision-7');
    await login('sudo pvcreate /dev/disk/by-partlabel/osd');
    await lab.power('n1', 'off');
  });

  test("stops before Ceph's partition if the plan no longer has it", async () => {
    const said = await refusalOf(lab, 'n1', await stickFor(plan.machines[0]!, folder));
    assert.match(said, /a partition of Ceph that this installation would overwrite/);
  });

  test('writes the system of a machine anew and keeps what etcd and Ceph have; an older one on another disk is left alone', async () => {
    const other = join(folder, 'older.img');
    await copySparse(disk(), other);
    await lab.up({ plan, settings: { ...SETTINGS, other } });
    const before = await changed(other);
    const said = await installFrom(lab, 'n1', await stickFor(plan.machines[0]!, folder, { osd: true }));
    assert.match(said, /ubda already contains n1/);
    await start(lab, 'n1');
    const login = await loginOf(lab, 'n1', folder);
    assert.equal(await login('systemctl is-system-running --wait'), 'running');
    const sources = 'for at in / /efi /var/lib/etcd; do findmnt --noheadings --output SOURCE $at; done';
    assert.equal(await login(sources), '/dev/ubda3\n/dev/ubda2\n/dev/ubda4');
    const named = 'for name in root-b monitor; do readlink -f /dev/disk/by-partlabel/$name; done';
    assert.equal(await login(named), '/dev/ubda6\n/dev/ubda7');
    assert.equal(
      await login('sudo cat /var/lib/etcd/member; stat -c %u /var/lib/etcd/member'),
      'revision-7\n901',
    );
    assert.equal(await login('readlink -f /dev/disk/by-partlabel/osd'), '/dev/ubda8');
    assert.match(await login('sudo blkid --probe /dev/ubda8'), /LVM2_member/);
    assert.equal(await changed(other), before);
    await lab.power('n1', 'off');
  });
});
