/** The other backend: a PC whose firmware starts the very disk that User-mode Linux machines have. */
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { FIRMWARES } from './spec.ts';
import { noLab, testLab } from './testing/support.ts';

describe('a machine with firmware', { skip: noLab, timeout: 3_600_000 }, () => {
  for (const firmware of FIRMWARES) {
    const slow = firmware !== 'bios' && !process.env.KFS_FULL;
    const skip = slow ? 'a slow proof: kfs test --full' : false;
    test(`boots the disk by ${firmware}, answers by its lease, and shuts down by its button`, {
      skip,
    }, async t => {
      const { lab, ssh, boot } = testLab(t);
      await boot(1, { backend: 'qemu', firmware, memory: 1024 });
      const shown = await ssh('n1', 'uname -r; lsblk -dno NAME; ls /sys/firmware; ip -br -4 address');
      assert.match(shown, /-cloud-amd64$/m);
      assert.match(shown, /^vda\nvdb$/m);
      assert.match(shown, /10\.77\.0\.11\/24/);
      assert.equal(/^efi$/m.test(shown), firmware !== 'bios');
      await lab.power('n1', 'off');
      const status = await lab.status();
      assert.equal(status.up && status.machines[0]!.power, 'off');
    });
  }
});
