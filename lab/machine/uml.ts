/** User-mode Linux: the kernel is a program. Its command line, its power button, and its cable. */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { findProgram } from '../../base/host-packages.ts';
import { inDays } from '../network/time.ts';
import type { Quirks } from '../quirks.ts';
import type { Boot } from './boot.ts';
import { CLOCK_CREDENTIAL, clockDropIn } from './clock.ts';

export interface UmlKernel {
  /** The program. */
  linux: string;
  /** `uname -r` in a machine. */
  release: string;
  /** Folder with modules.builtin and its like: what modprobe wants to see. */
  modules: string;
}

export interface Hardware {
  name: string;
  mac: string;
  tap: string;
  /** The router's address, which is also the time server's. */
  router: string;
  /** MiB. */
  memory: number;
  /** Files behind the disks, the system disk first. */
  disks: string[];
  /** File behind the USB stick that is plugged in. */
  stick?: string;
  /** Folder for sockets. */
  run: string;
  quirks?: Quirks;
}

/**
 * Everything is on the command line. The serial port ttyS0 is standard input and output. `noreboot` makes the
 * program end on a reboot: what to boot next is decided anew, as firmware would.
 */
export function umlArgv(kernel: UmlKernel, machine: Hardware, boot: Boot): string[] {
  const { other, later } = machine.quirks ?? {};
  const files = [...machine.disks, ...(other ? [other] : []), ...(machine.stick ? [machine.stick] : [])];
  const disks = files.map((file, index) => `ubd${index}=${file}`);
  const modules = `systemd.mount-extra=none:/usr/lib/modules/${kernel.release}:hostfs:ro,x-systemd.before=systemd-modules-load.service`;
  return [
    kernel.linux,
    ...disks,
    ...(boot.initrd ? [`initrd=${boot.initrd}`] : []),
    `mem=${machine.memory}M`,
    `umid=${machine.name}`,
    `uml_dir=${umlFolder(machine.run)}`,
    ...['seccomp=on', 'noreboot', 'con=null', 'ssl=null', 'ssl0=fd:0,fd:1'],
    `vec0:transport=tap,ifname=${machine.tap},depth=128,gro=1,mac=${machine.mac},unplugged=${unplugged(machine.name)}`,
    `hostfs=${kernel.modules}`,
    modules,
    ...QUIET,
    `systemd.set_credential_binary=${CLOCK_CREDENTIAL}:${clockDropIn(machine.router)}`,
    ...(later ? [`systemd.clock_usec=${inDays(later).getTime() * 1000}`] : []),
    ...boot.args.split(/\s+/).filter(Boolean),
    ...(/\bconsole=/.test(boot.args) ? [] : ['console=ttyS0']),
  ];
}

/** Drivers that are built in make devices nobody asked for, unless told not to. */
const QUIET = ['dummy.numdummies=0', 'pty.legacy_count=0'];

const umlFolder = (run: string): string => join(run, 'uml');

/** The card has no carrier while this file exists (uml/vector-unplugged.patch). The kernel runs in the folder `run`. */
const unplugged = (name: string): string => `${name}.unplugged`;

/** Gives the card its carrier or takes it away, also for a machine that is off or frozen. */
export function umlCarrier(run: string, name: string, carrier: boolean): void {
  const file = join(run, unplugged(name));
  if (carrier) rmSync(file, { force: true });
  else writeFileSync(file, '');
}

/** Presses ctrl-alt-del: systemd stops everything in order and restarts, which `noreboot` turns into an end. */
export async function umlPowerButton(run: string, name: string): Promise<void> {
  const request = Buffer.alloc(12 + 512);
  request.writeUInt32LE(0xcafebabe, 0); // magic of the management console, version 2
  request.writeUInt32LE(2, 4);
  request.writeUInt32LE(3, 8);
  request.write('cad', 12);
  const socket = join(umlFolder(run), name, 'mconsole');
  const nc = findProgram('nc.openbsd') ?? 'nc';
  const result = await execa(nc, ['-U', '-u', '-w', '1', socket], { input: request, reject: false });
  // A machine that doesn't listen yet is no error, but an nc that doesn't start is one.
  if (result.exitCode === undefined) throw result;
}
