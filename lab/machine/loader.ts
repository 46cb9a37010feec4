/**
 * The boot loader's part, for the backend that has no firmware: reads the same entries from the EFI system
 * partition that systemd-boot reads, and takes arguments and initrd from the first of them, so that the disk
 * decides how it is booted. It counts an entry's tries, too. The kernel is not taken: User-mode Linux is its own.
 */
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { KfsError } from '../../base/errors.ts';
import { partitionsOf } from '../partitions.ts';

const ESP = 'c12a7328-f81f-11d2-ba4b-00a0c93ec93b';
const ENTRIES = '::/loader/entries';
/** The end of `trial+2-1.conf`: two tries are left, and one was made. */
const TRIES = /\+(\d+)(?:-(\d+))?\.conf$/;

export interface Entry {
  sortKey: string;
  initrd?: string;
  options: string;
}

/** `next`: what to do with a disk from which nothing can be started. */
export async function loaderEntry(
  disk: string,
  scratch: string,
  next: string,
): Promise<{ initrd?: string; args: string }> {
  try {
    const image = `${disk}@@${await espOffset(disk)}`;
    const run = execa({ env: { MTOOLS_SKIP_CHECK: '1' }, stdin: 'ignore', maxBuffer: 2 ** 20 });
    const tool = async (program: string, ...words: string[]) =>
      (await run(program, ['-i', image, ...words])).stdout;
    const names = (await tool('mdir', '-b', ENTRIES)).match(/[^/\s]+\.conf/gi) ?? [];
    const entries = await Promise.all(
      names.map(async name => ({ name, ...parseEntry(await tool('mtype', `${ENTRIES}/${name}`)) })),
    );
    const entry = entries.sort(
      (a, b) => Number(isSpent(a.name)) - Number(isSpent(b.name)) || a.sortKey.localeCompare(b.sortKey),
    )[0];
    if (!entry) throw new Error('no entries in /loader/entries');
    const counted = afterOneTry(entry.name);
    if (counted !== entry.name) await tool('mren', `${ENTRIES}/${entry.name}`, counted);
    if (!entry.initrd) return { args: entry.options };
    await mkdir(scratch, { recursive: true });
    const initrd = join(scratch, 'initrd');
    await rm(initrd, { force: true });
    await tool('mcopy', `::${entry.initrd}`, initrd);
    return { initrd, args: entry.options };
  } catch (error) {
    throw new KfsError(
      'lab-failed',
      `the boot loader's files on ${disk} can't be read: ${(error as Error).message}`,
      { next, cause: error },
    );
  }
}

const isSpent = (name: string): boolean => Number(TRIES.exec(name)?.[1]) === 0;

const afterOneTry = (name: string): string =>
  name.replace(TRIES, (_, left, made = 0) => `+${Math.max(0, left - 1)}-${Number(made) + 1}.conf`);

/** A boot loader entry: `key value` lines. */
export function parseEntry(text: string): Entry {
  const value = (key: string) => text.match(new RegExp(`^${key}[ \\t]+(.*?)\\s*$`, 'm'))?.[1];
  const initrd = value('initrd');
  return {
    sortKey: value('sort-key') ?? '~',
    options: value('options') ?? '',
    ...(initrd ? { initrd } : {}),
  };
}

/** Where the EFI system partition of a GPT disk begins, in bytes. */
export async function espOffset(disk: string): Promise<number> {
  const esp = (await partitionsOf(disk)).find(({ type }) => type === ESP);
  if (!esp) throw new Error('there is no EFI system partition');
  return esp.start;
}
