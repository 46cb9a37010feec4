/** The book's image on a PC, from its firmware on, with the kernel that Debian ships: the slowest thing that a lab does. */
import assert from 'node:assert/strict';
import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { ensureImage } from '../software/os-image/build.ts';
import { machinePaths } from './paths.ts';
import { installImage, type Login, refusalOf, start, stickFor } from './testing/real-image.ts';
import { noLab, planOf, testLab } from './testing/support.ts';

/** Emulated, and beside the other tests of the lab, it takes 5 to 15 minutes. */
const LIMIT_MS = 30 * 60_000;

/** With Secure Boot, firmware is the strictest; what starts there starts with any UEFI. */
const FIRMWARES = ['bios', 'secure-boot'] as const;
type Firmware = (typeof FIRMWARES)[number];

/** What only this way to start leaves behind. */
const TRACE: Record<Firmware, { ask: string; answer: RegExp }> = {
  bios: {
    ask: 'test ! -e /sys/firmware/efi && grep --only-matching "BOOT_IMAGE=[^ ]*" /proc/cmdline',
    answer: /^BOOT_IMAGE=\/vmlinuz$/,
  },
  'secure-boot': {
    ask: "tr -d '\\0' </sys/firmware/efi/efivars/LoaderInfo-4a67b082-0a4c-41cf-b6c7-440b29bb8c4f; cat /sys/kernel/security/lockdown",
    answer: /systemd-boot \d+.*\[integrity\]/s,
  },
};

describe("the book's image", { skip: noLab, timeout: 3_600_000 }, () => {
  for (const firmware of FIRMWARES) {
    test(`is installed from the stick and started by ${firmware}, and answers under the host key it was given`, {
      timeout: LIMIT_MS,
    }, async t => {
      const { folder, lab } = testLab(t);
      const plan = await planOf(folder, 1, 'qemu');
      // One of them is a machine as they stand on shelves: a second card that leads nowhere, a clock that is off by
      // a time zone, and a disk that the plan calls by the name that never changes.
      const awkward = firmware !== 'bios';
      if (awkward) plan.machines[0]!.disk = '/dev/disk/by-id/virtio-DISK0-n1';
      const quirks = awkward ? { cards: 2, clock: -8 } : {};
      await lab.up({
        plan,
        settings: { backend: 'qemu', firmware, memory: 2048, disk: 8, data: 1, ...quirks },
      });
      const begun = Date.now();
      const login = await installImage(lab, plan.machines[0]!, folder);
      t.diagnostic(`installed and up after ${Math.round((Date.now() - begun) / 1000)} s`);
      await assertFirstStart(login, firmware);
      await lab.power('n1', 'off');
      const again = Date.now();
      await start(lab, 'n1');
      t.diagnostic(`power-on to ssh: ${Math.round((Date.now() - again) / 1000)} s`);
      await assertSecondStart(login);
    });
  }
});

test('a disk with sectors of 4096 bytes is refused before anything is cleared', {
  skip: noLab,
  timeout: LIMIT_MS,
}, async t => {
  const { folder, lab } = testLab(t);
  const plan = await planOf(folder, 1, 'qemu');
  await lab.up({ plan, settings: { backend: 'qemu', memory: 2048, disk: 8, data: 1, sectors: 4096 } });
  const said = await refusalOf(lab, 'n1', await stickFor(plan.machines[0]!, folder));
  assert.match(said, /vda has sectors of 4096 bytes/);
  assert.equal((await stat(machinePaths(lab.paths, 'n1').disk(0))).blocks, 0);
});

async function assertFirstStart(login: Login, firmware: Firmware): Promise<void> {
  assert.equal(await login('systemctl is-system-running --wait'), 'running');
  assert.equal(await login('hostname; findmnt -no SOURCE /var/lib/etcd'), 'n1\n/dev/vda4');
  assert.match(await login('cat /proc/cmdline'), /\bignition\.firstboot\b/);
  assert.ok(Math.abs(Number(await login('date +%s')) - Date.now() / 1000) < 60, 'the clock is right');
  const cards = `networkctl --no-legend --no-pager list | awk '$3 == "ether" { print $5 }' | sort`;
  const expected = firmware !== 'bios' ? 'configured\nunmanaged' : 'configured';
  assert.equal(await login(cards), expected, 'only the card of the plan counts');
  const kernel = await login('uname -r');
  const packages = await readFile(join(await ensureImage(), 'packages.txt'), 'utf8');
  assert.ok(packages.includes(`\nlinux-image-${kernel} `), `${kernel} is not the kernel of the image`);
  assert.equal(
    await login('cat /sys/class/tty/console/active'),
    'tty0 ttyS0',
    'the screen is one of the consoles',
  );
  if (firmware !== 'bios') assert.match(await login('sudo efibootmgr'), /\* Kubernetes From Scratch/);
  const { ask, answer } = TRACE[firmware];
  assert.match(await login(ask), answer);
}

/** Ignition has had its turn: what asked for it is gone, and so is the config with the host key in it. */
async function assertSecondStart(login: Login): Promise<void> {
  assert.equal(await login('systemctl is-system-running --wait'), 'running');
  assert.doesNotMatch(await login('cat /proc/cmdline'), /ignition/);
  assert.equal(await login('sudo ls /efi | grep -c -e config.ign -e ignition.firstboot || true'), '0');
}
