/** The book's trial of a new root on an emulated PC, with its real boot loaders and Debian's kernel. */
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { eventually } from '../../base/testing/eventually.ts';
import type { Lab } from '../../lab/lab.ts';
import { machinePaths } from '../../lab/paths.ts';
import { installImage, type Login, loginArgv, start } from '../../lab/testing/real-image.ts';
import { noLab, planOf, testLab } from '../../lab/testing/support.ts';
import { stepById } from '../../runner/book/compile.ts';
import { ensureImage } from '../../software/os-image/build.ts';
import { imageDigest } from '../../software/os-image/digests.ts';
import { book } from './machine.ts';

const STEPS = ['base-status', 'shutdown-unit', 'upgrade-os-boot', 'upgrade-os-copy', 'upgrade-os-program'];

const SIZES = { memory: 2048, disk: 32, data: 1 };

/** This machine has no cluster, so of the book's tests only these apply. */
const FEWER_TESTS = 'sudo find /etc/kfs/status.d -type f ! -name units.sh ! -name disks.sh -delete';

const result = (login: Login) =>
  eventually(() => login('sudo kfs-root result').catch(() => ''), Infinity, 5000);

/** A machine whose spare root is complete. User-mode Linux does this in a tenth of an emulated PC's time. */
async function prepare(lab: Lab, folder: string): Promise<Login> {
  const plan = await planOf(folder, 1);
  await lab.up({ plan, settings: { backend: 'uml', ...SIZES } });
  const login = await installImage(lab, plan.machines[0]!, folder);
  const argv = await loginArgv(lab, 'n1', folder);
  await login('systemctl is-system-running --wait');
  const texts = STEPS.map(id => stepById(book, id).text).join('');
  await execa('ssh', [...argv, 'bash -e'], { input: `KFS_SERIAL_PORT=ttyS0\n${texts}${FEWER_TESTS}` });
  const image = await ensureImage();
  const write = `sudo kfs-root write ${await imageDigest(image)}`;
  await execa('ssh', [...argv, write], { inputFile: join(image, 'os.raw.zst') });
  const kernel = execa('tar', ['--create', 'vmlinuz', 'initrd'], { cwd: image, buffer: false });
  await kernel.pipe('ssh', [...argv, 'sudo kfs-root kernel']);
  await login('sudo kfs-root copy');
  return login;
}

for (const firmware of ['bios', 'secure-boot'] as const) {
  test(`with ${firmware}, a root that can't start is tried once, and a good one stays`, {
    skip: noLab,
    timeout: 3_600_000,
  }, async t => {
    const { folder, lab } = testLab(t);
    const login = await prepare(lab, folder);
    const rootNow = () => login('findmnt --noheadings --output PARTLABEL /');
    // Linux itself panics with this one, so only the boot loader can know of the try.
    await login(
      'sudo sh -ec "mv /efi/initrd-b /var/tmp/; echo broken > /efi/initrd-b; kfs-boot kfs.trial=600"',
    );
    await lab.power('n1', 'off');
    await lab.down();

    await lab.up({
      plan: await planOf(folder, 1, 'qemu'),
      settings: { backend: 'qemu', firmware, ...SIZES },
    });
    await start(lab, 'n1');
    assert.match(await readFile(machinePaths(lab.paths, 'n1').log, 'utf8'), /Kernel panic/);
    assert.equal(await rootNow(), 'root');
    assert.equal(await login('test -d /sys/firmware/efi && echo secure-boot || echo bios'), firmware);

    await login(
      'sudo sh -ec "mv /var/tmp/initrd-b /efi/; install -D /dev/null /run/kfs-root/ready; kfs-root try"',
    );
    assert.equal(await result(login), 'root-b is well');
    await lab.power('n1', 'cut');
    await start(lab, 'n1');
    assert.equal(await rootNow(), 'root-b');
    assert.doesNotMatch(await login('cat /proc/cmdline'), /kfs\.trial/);
  });
}
