/** What runs the machines: our User-mode Linux kernel, or QEMU out of the builder. Made at first use. */

import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { replaceFile } from '../base/replace-file.ts';
import { ensureBuilder } from '../software/builder/builder.ts';
import type { Report } from '../software/builder/cache.ts';
import { kvmWorks } from './kvm.ts';
import { type Emulator, ovmfFile } from './machine/qemu.ts';
import type { UmlKernel } from './machine/uml.ts';
import { type Backend, type Firmware, type LabMachine, pcsAmong } from './spec.ts';
import { ensureKernel } from './uml/kernel.ts';

export interface Engine {
  kernel?: UmlKernel;
  emulator?: Emulator;
}

export async function engineOf(
  backend: Backend,
  machines: LabMachine[],
  report: Report = () => {},
  signal?: AbortSignal,
): Promise<Engine> {
  const engine: Engine = {};
  if (backend === 'uml') engine.kernel = await ensureKernel(report, signal);
  if (backend === 'qemu' || pcsAmong(machines, backend).length > 0)
    engine.emulator = await ensureEmulator(report, signal);
  return engine;
}

/**
 * QEMU and its firmware are the builder's, started by the builder's own dynamic loader, so that a machine needs
 * no chroot and the host no QEMU.
 */
async function ensureEmulator(report: Report, signal?: AbortSignal): Promise<Emulator> {
  const { root } = await ensureBuilder(report, signal);
  const libraries = join(root, 'usr/lib/x86_64-linux-gnu');
  const share = (name: string) => ['-L', join(root, 'usr', name)];
  const emulator: Emulator = {
    argv: [
      ...[join(root, 'usr/lib64/ld-linux-x86-64.so.2'), '--library-path', libraries],
      join(root, 'usr/bin/qemu-system-x86_64'),
      ...[...share('share/qemu'), ...share('share/seabios'), ...share('lib/ipxe/qemu')],
    ],
    env: { QEMU_MODULE_DIR: join(libraries, 'qemu') },
    ovmf: join(root, 'usr/share/OVMF'),
    kvm: false,
  };
  return { ...emulator, kvm: (await kvmWorks(emulator, report, signal)).works };
}

/** The variable store of a UEFI machine, its own copy. Whole once it has its name. */
export async function ensureFirmware(emulator: Emulator, firmware: Firmware, file: string): Promise<void> {
  if (existsSync(file)) return;
  replaceFile(file, await readFile(ovmfFile(emulator, 'VARS', firmware)));
}
