/**
 * What a machine starts from, decided at each power-on as firmware does: a disk with a boot loader, else what the
 * image folder offers (an installer, or a ready system). Described by the image's `boot.json`.
 */
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { KfsError } from '../../base/errors.ts';
import { readJson } from '../../base/json-file.ts';
import type { LabMachine, LabNetwork } from '../spec.ts';
import { loaderEntry } from './loader.ts';
import { startFromNetwork } from './network-start.ts';
import { refuseNoStick } from './stick.ts';

const startSchema = z.object({
  kernel: z.string().optional(),
  initrd: z.string().optional(),
  args: z.string(),
});
export type Start = z.infer<typeof startSchema>;

/**
 * `boot.json`. File names are relative to its folder. In `args` are replaced: {name} {address} {mac} {domain}
 * {disk} {router} {workstation} {mirror} (the mirror's URL) and {console}.
 */
const bootFileSchema = z.object({
  /** A ready system's disk: an empty system disk begins as a copy of it. */
  clone: z.string().optional(),
  /**
   * Starts a system that is there without its boot loader: quick. Without a `kernel` that is for User-mode Linux
   * only, and a machine with firmware starts as ever.
   */
  direct: startSchema.optional(),
  /** What a machine with an empty system disk starts: kernel and initrd of the installer. */
  install: startSchema.optional(),
  /** How the ready system of `clone` is reached. */
  ssh: z.object({ user: z.string(), knownHosts: z.string() }).optional(),
});
export type BootFile = z.infer<typeof bootFileSchema>;

/** What the emulator is given. Without `direct` QEMU starts its firmware; UML always needs the arguments. */
export interface Boot {
  from: 'installer' | 'disk' | 'image' | 'stick' | 'network';
  kernel?: string;
  initrd?: string;
  args: string;
}

export interface BootContext {
  machine: LabMachine;
  network: LabNetwork;
  /** File behind the system disk. */
  disk: string;
  /** File behind the USB stick that is plugged in: it is booted first. */
  stick?: string;
  /** Folder of the image. */
  image?: string;
  /** Where files taken from the disk are put. */
  scratch: string;
  /** True where the emulator has no firmware, so that the boot loader's part is done here. */
  loader: boolean;
}

export async function readBootFile(image: string): Promise<BootFile> {
  const file = join(image, 'boot.json');
  const next = 'build the image again: kfs image build';
  try {
    const found = readJson(file, bootFileSchema, next);
    if (found) return found;
  } catch (cause) {
    throw new KfsError('image-failed', (cause as Error).message, { next, cause });
  }
  throw new KfsError('image-failed', `${file} can't be read: it doesn't exist`, { next });
}

const STICK_ANEW = 'create the stick again: kfs run os-stick --force';

export async function decideBoot(context: BootContext): Promise<Boot> {
  const { image, machine, stick } = context;
  if (stick) await refuseNoStick(machine.name, stick, 'lab-failed');
  if (stick && !context.loader) return { from: 'stick', args: '' };
  if (stick) return { from: 'stick', ...(await loaderEntry(stick, context.scratch, STICK_ANEW)) };
  const file = image ? await readBootFile(image) : {};
  if (file.direct && (context.loader || file.direct.kernel)) return start('image', file.direct, context);
  if (!(await isBlank(context.disk))) {
    if (!context.loader) return { from: 'disk', args: '' };
    const next = `the installation is incomplete, so empty the disk (kfs lab wipe ${machine.name}) and install the machine again`;
    return { from: 'disk', ...(await loaderEntry(context.disk, context.scratch, next)) };
  }
  if (file.install) return start('installer', file.install, context);
  // Firmware goes on to the network by itself; `kfs install serve --boot` may answer there.
  if (!context.loader) return { from: 'network', args: '' };
  const network = await startFromNetwork(machine, context.network, context.scratch);
  if (network) return { from: 'network', ...network };
  throw new KfsError(
    'lab-failed',
    `${machine.name} has nothing to boot, because its disk is empty, and there is no installer on a USB stick or on the network`,
    {
      next: `create a stick (kfs run os-stick), plug it in (kfs lab stick ${machine.name} FILE), and switch the machine on again; or arm it (kfs install arm ${machine.name}) and wait until \`kfs install serve --boot\` is ready; or try a small Debian in another state directory: kfs --state DIR lab up --image test`,
    },
  );
}

function start(from: Boot['from'], { kernel, initrd, args }: Start, context: BootContext): Boot {
  const at = (name: string) => join(context.image!, name);
  return {
    from,
    args: fill(args, context),
    ...(kernel ? { kernel: at(kernel) } : {}),
    ...(initrd ? { initrd: at(initrd) } : {}),
  };
}

function fill(args: string, { machine, network }: BootContext): string {
  const values: Record<string, string> = {
    ...{ name: machine.name, address: machine.address, mac: machine.mac, disk: machine.disk },
    ...{ domain: network.domain, router: network.router, workstation: network.workstation },
    ...{ mirror: `http://${network.workstation}:${network.mirrorPort}`, console: 'ttyS0' },
  };
  return args.replace(/\{(\w+)\}/g, (all, name: string) => values[name] ?? all);
}

/** No partition table and no boot sector: the first MiB is all zero. */
export async function isBlank(disk: string): Promise<boolean> {
  await using handle = await open(disk, 'r');
  const { buffer, bytesRead } = await handle.read(Buffer.alloc(2 ** 20), 0, 2 ** 20, 0);
  return buffer.subarray(0, bytesRead).every(byte => byte === 0);
}
