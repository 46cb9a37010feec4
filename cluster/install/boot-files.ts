/**
 * What a machine starts from to be installed over the network: kernel, initial RAM disk and arguments, in a folder, for
 * whatever starts it (the lab; later PXE). The image has no identity, so it cannot know our CA; the RAM disk gets it as
 * a second, small archive behind the first, which the kernel unpacks over it. Nothing in the folder is secret.
 */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { appendFile, copyFile, mkdir, readFile, rename, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { KfsError } from '../../base/errors.ts';
import { cpio, padding } from './cpio.ts';

export interface BootFilesOptions {
  /** Folder of the image. */
  image: string;
  /** File of the CA that the workstation's certificate is verified with. */
  ca: string;
  /** Where the workstation hands out configs. */
  url: string;
  /** Folder to make. */
  out: string;
}

/** Where the installer looks for the CA. */
const CA_PATH = 'etc/kfs/services-ca.crt';

/** The kernel's, for a machine that asks there. */
export const installArguments = (url: string): string =>
  `root=LABEL=root rd.systemd.unit=kfs-install.target kfs.install=${url}`;

/** Where systemd finds what a machine does before it is installed. */
const DESCRIBE = {
  'etc/kfs/describe.sh': 'describe.sh',
  'etc/systemd/system/kfs-install.service.d/describe.conf': 'describe.conf',
};

/** Of the image. */
export const BOOT_PARTS = ['vmlinuz', 'initrd'] as const;

/** Writes vmlinuz, initrd and boot.json; what is there is replaced, each file whole. */
export async function makeBootFiles(options: BootFilesOptions): Promise<void> {
  const { image, url, out } = options;
  const added = await addedArchive(options);
  refuseForeign(out);
  await mkdir(out, { recursive: true, mode: 0o700 });
  const boot = { install: { kernel: 'vmlinuz', initrd: 'initrd', args: installArguments(url) } };
  for (const name of BOOT_PARTS) await copyFile(join(image, name), join(out, `.${name}.draft`));
  const { size } = await stat(join(image, 'initrd'));
  await appendFile(join(out, '.initrd.draft'), Buffer.concat([padding(size), added]));
  await writeFile(join(out, '.boot.json.draft'), `${JSON.stringify(boot, null, 2)}\n`);
  await writeFile(join(out, '.made.draft'), await idOf(options, added));
  for (const name of [...BOOT_PARTS, 'boot.json', 'made'])
    await rename(join(out, `.${name}.draft`), join(out, name));
}

/** Such as /boot, or the directory of another PXE server. */
function refuseForeign(out: string): void {
  const find = (names: readonly string[]) => names.find(name => existsSync(join(out, name)));
  const foreign = find(BOOT_PARTS);
  if (!foreign || find(['boot.json', '.boot.json.draft'])) return;
  throw new KfsError('refused', `${out} contains a ${foreign} that kfs didn't write`, {
    next: 'name another directory with --out',
  });
}

/** What the kernel unpacks over the image's initial RAM disk. */
async function addedArchive({ ca }: BootFilesOptions): Promise<Buffer> {
  const certificate = await readFile(ca).catch(cause => {
    throw new KfsError('pki-refused', `${ca} can't be read`, { next: 'kfs pki init', cause });
  });
  const welcome = join(import.meta.dirname, 'welcome');
  const describe = await Promise.all(
    Object.entries(DESCRIBE).map(
      async ([path, file]) => [path, await readFile(join(welcome, file))] as const,
    ),
  );
  return cpio({ [CA_PATH]: certificate, ...Object.fromEntries(describe) });
}

/** Whether the files are there already, from the same image, for the same address. */
export async function areMade(options: BootFilesOptions): Promise<boolean> {
  const made = await readFile(join(options.out, 'made'), 'utf8').catch(() => '');
  return made !== '' && made === (await idOf(options, await addedArchive(options)));
}

async function idOf({ image, url }: BootFilesOptions, added: Buffer): Promise<string> {
  const sums = await readFile(join(image, 'SHA256SUMS')).catch(() => '');
  return createHash('sha256').update(sums).update(added).update(url).digest('hex');
}
