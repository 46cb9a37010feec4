/** Disks are sparse files: they cost what is written to them, and a copy costs what is in them. */
import { existsSync } from 'node:fs';
import { mkdir, open, readdir, rename, rm, stat, truncate } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { KfsError } from '../base/errors.ts';
import { ensureBuilder } from '../software/builder/builder.ts';
import { needSpace } from '../software/builder/cache.ts';
import { run } from '../software/builder/process.ts';
import { modelOf, WINDOWS_PARTITIONS } from './models.ts';
import { partitionsOf } from './partitions.ts';
import { type LabPaths, type MachinePaths, machinePaths } from './paths.ts';
import type { LabMachine, LabPlan, LabSettings } from './spec.ts';

const GIB = 2 ** 30;

/** Makes the disks of a machine that are not there yet. An empty system disk is filled from `clone`, if given. */
export async function ensureDisks(
  machine: LabMachine,
  files: MachinePaths,
  settings: LabSettings,
  clone?: string,
): Promise<void> {
  await mkdir(files.root, { recursive: true });
  for (let index = 0; index <= machine.data.length; index++) {
    const file = files.disk(index);
    const size = diskBytes(machine, index, settings);
    // A disk that was never written follows the plan, which may have given it to Ceph since.
    if (existsSync(file) && ((await stat(file)).size >= size || (await allocated(file)) > 0)) continue;
    if (index === 0 && clone) await copyDisk(clone, file, size);
    else if (index === 0 && modelOf(machine)?.hadWindows) await windowsDisk(file, size);
    else await blank(file, size);
  }
}

/** A disk that is for both the system and Ceph is as large as two would be together, and as the installer requires. */
export const diskBytes = ({ osd }: LabMachine, index: number, { disk, data }: LabSettings): number =>
  (index > 0 ? data : osd ? Math.max(disk + data, 40) : disk) * GIB;

/** `dataOnly` empties only what belongs to Ceph, which may be a partition of the system disk. */
export async function wipeDisks(
  machine: LabMachine,
  files: MachinePaths,
  settings: LabSettings,
  dataOnly: boolean,
): Promise<void> {
  for (let index = dataOnly ? 1 : 0; index <= machine.data.length; index++)
    await blank(files.disk(index), diskBytes(machine, index, settings));
  const system = files.disk(0);
  if (!dataOnly || !machine.osd || !existsSync(system)) return;
  const osd = (await partitionsOf(system)).find(({ label }) => label === 'osd');
  if (!osd) return;
  await run(['fallocate', '--punch-hole', `--offset=${osd.start}`, `--length=${osd.size}`, system], {
    what: `emptying Ceph's partition of ${machine.name}`,
  });
}

async function windowsDisk(file: string, size: number): Promise<void> {
  const draft = `${file}.windows`;
  await blank(draft, size);
  const builder = await ensureBuilder();
  await builder.run(['bash', '-c', 'sfdisk --quiet "$0" <<< "$1"', basename(draft), WINDOWS_PARTITIONS], {
    binds: [{ from: dirname(file), to: '/out' }],
    cwd: '/out',
    what: 'partitioning a disk',
  });
  await rename(draft, file);
}

/** The size of a disk is that of the day it was made: throws when another one is asked for, and a disk is there. */
export function refuseOtherSizes(
  paths: LabPaths,
  plan: LabPlan,
  before: LabSettings | undefined,
  given: Partial<LabSettings>,
): void {
  for (const kind of ['disk', 'data'] as const) {
    if (!before || given[kind] === undefined || given[kind] === before[kind]) continue;
    const has = plan.machines.filter(({ name, data }) => {
      const indexes = kind === 'disk' ? [0] : data.map((_, index) => index + 1);
      return indexes.some(index => existsSync(machinePaths(paths, name).disk(index)));
    });
    if (has.length === 0) continue;
    const names = has.map(({ name }) => name).join(', ');
    const message = `--${kind} ${given[kind]} can't change the existing disks of ${names}, which have ${before[kind]} GiB`;
    throw new KfsError('refused', message, {
      next: `leave out --${kind} to keep the disks, or delete the lab first: kfs lab down --erase`,
    });
  }
}

/** A copy with at least this size. */
async function copyDisk(from: string, to: string, size: number): Promise<void> {
  await copySparse(from, `${to}.copy`);
  if ((await stat(`${to}.copy`)).size < size) await truncate(`${to}.copy`, size);
  await rename(`${to}.copy`, to);
}

/** As from the factory: all zero. */
export async function blank(file: string, size: number): Promise<void> {
  const draft = `${file}.new`;
  const handle = await open(draft, 'w');
  await handle.truncate(size);
  await handle.close();
  await rename(draft, file);
}

/** Copies a file or a folder keeping the holes; by reference where the file system can. Whole or not at all. */
export async function copySparse(from: string, to: string): Promise<void> {
  const draft = `${to}.new`;
  await rm(draft, { recursive: true, force: true });
  await mkdir(dirname(to), { recursive: true });
  try {
    await run(['cp', '-a', '--sparse=always', '--reflink=auto', from, draft], { what: `copying ${from}` });
    await rm(to, { recursive: true, force: true });
    await rename(draft, to);
  } catch (error) {
    await rm(draft, { recursive: true, force: true });
    throw error;
  }
}

/** Bytes that a file really takes. */
export async function allocated(file: string): Promise<number> {
  return (await stat(file)).blocks * 512;
}

/** Bytes that files and folders really take, together; what is not there takes none. */
export async function diskUse(paths: string[]): Promise<number> {
  const files = await Promise.all(paths.filter(existsSync).map(filesAt));
  const sizes = await Promise.all(files.flat().map(allocated));
  return sizes.reduce((sum, size) => sum + size, 0);
}

/** A file itself, or all files below a folder. */
export async function filesAt(path: string): Promise<string[]> {
  if (!(await stat(path)).isDirectory()) return [path];
  const entries = await readdir(path, { recursive: true, withFileTypes: true });
  return entries.filter(entry => entry.isFile()).map(entry => join(entry.parentPath, entry.name));
}

/** Refuses with `disk-full` when the file system of `folder`, which is of the lab, has not so many bytes left. */
export const needLabSpace = (folder: string, bytes: number, what: string): Promise<void> =>
  needSpace(
    folder,
    bytes,
    what,
    'free some space on that disk, or use a state directory on another disk: kfs --state DIR',
  );
