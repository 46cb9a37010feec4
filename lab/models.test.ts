import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { tempFolder } from '../base/testing/temp-folder.ts';
import { diskBytes } from './disks.ts';
import { MODELS, modelOf } from './models.ts';
import { backendOf, checkPlan, DEFAULTS, firmwareOf, proposePlan, readPlan } from './spec.ts';

test('the lab knows each model by its disk, also among fast machines', async t => {
  const file = join(tempFolder(t), 'cluster.yaml');
  writeFileSync(file, proposePlan(4, 'uml', 'ssh_config', Object.values(MODELS)));
  const plan = await readPlan(file);
  checkPlan(plan, 'uml');
  const made = plan.machines.map(one => [
    modelOf(one)?.controller,
    backendOf(one, 'uml'),
    firmwareOf(one, 'uefi'),
    diskBytes(one, 0, DEFAULTS) / 2 ** 30,
    one.data.length,
  ]);
  assert.deepEqual(made, [
    ['nvme', 'qemu', 'secure-boot', 42, 0],
    ['megasas', 'qemu', 'bios', 32, 1],
    ['virtio-scsi-pci', 'qemu', 'bios', 32, 1],
    [undefined, 'uml', 'uefi', 32, 1],
  ]);
  assert.equal(diskBytes(plan.machines[0]!, 0, { ...DEFAULTS, disk: 20 }), 40 * 2 ** 30);
});
