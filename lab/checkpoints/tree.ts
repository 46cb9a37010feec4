/** A file or a folder as a list: what is in it, where, and in which pieces. */
import type { Stats } from 'node:fs';
import { chmod, lstat, mkdir, open, readdir, readlink, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import type { Blocks } from './blocks.ts';
import { type Extent, extentsOf } from './extents.ts';

export type Entry = { path: string; mode: number } & (
  | { kind: 'folder' }
  | { kind: 'link'; target: string }
  /**
   * `blocks`: number of the piece and its name; a piece that is not listed is a hole. `changed`: in ms since 1970; steps
   * ask which of two files is newer. States of before have none.
   */
  | { kind: 'file'; size: number; changed?: number; blocks: [number, string][] }
);

/** What a disk changes is scattered: the smaller the pieces, the less is kept twice; the larger, the fewer there are. */
export const BLOCK = 256 * 1024;
/** Smaller files are read without asking where their data is. */
const SMALL = 16 * BLOCK;
/** Pieces that are read, compressed and written at once. */
const AT_ONCE = 4;
const ZEROS = Buffer.alloc(BLOCK);

/** Lists what is at `root`, itself first, and keeps its pieces. Sockets and pipes belong to a process, and are left out. */
export async function storeTree(
  blocks: Pick<Blocks, 'put'>,
  root: string,
  leaveOut: RegExp = /$^/,
): Promise<Entry[]> {
  const entries: Entry[] = [];
  const visit = async (path: string): Promise<void> => {
    const at = join(root, path);
    const stats = await lstat(at);
    const common = { path, mode: stats.mode & 0o7777 };
    if (stats.isSymbolicLink()) entries.push({ ...common, kind: 'link', target: await readlink(at) });
    if (stats.isFile()) {
      const { size, mtimeMs: changed } = stats;
      entries.push({ ...common, kind: 'file', size, changed, blocks: await storeFile(blocks, at, stats) });
    }
    if (!stats.isDirectory()) return;
    entries.push({ ...common, kind: 'folder' });
    for (const name of (await readdir(at)).sort()) if (!leaveOut.test(name)) await visit(join(path, name));
  };
  await visit('');
  return entries;
}

async function storeFile(
  blocks: Pick<Blocks, 'put'>,
  file: string,
  { size, ...stats }: Stats,
): Promise<[number, string][]> {
  const whole = size <= SMALL || stats.blocks * 512 >= size;
  const extents = whole ? [{ from: 0, to: size }] : await extentsOf(file);
  const kept: [number, string][] = [];
  const numbers = blocksOf(extents);
  const handle = await open(file);
  const work = async () => {
    const buffer = Buffer.alloc(BLOCK);
    for (let next = numbers.next(); !next.done; next = numbers.next()) {
      const { bytesRead } = await handle.read(buffer, 0, BLOCK, next.value * BLOCK);
      const bytes = buffer.subarray(0, bytesRead);
      if (!bytes.equals(ZEROS.subarray(0, bytesRead))) kept.push([next.value, await blocks.put(bytes)]);
    }
  };
  try {
    await Promise.all(Array.from({ length: AT_ONCE }, work));
  } finally {
    await handle.close();
  }
  return kept.sort(([a], [b]) => a - b);
}

/** Numbers of the pieces that have data, each once. */
function* blocksOf(extents: Extent[]): Generator<number, undefined> {
  let next = 0;
  for (const { from, to } of extents) {
    for (next = Math.max(next, Math.floor(from / BLOCK)); next * BLOCK < to; next++) yield next;
  }
}

/** Makes at `root`, where nothing is, what the list says. */
export async function putTree(blocks: Blocks, entries: Entry[], root: string): Promise<void> {
  for (const entry of entries) {
    const at = join(root, entry.path);
    if (entry.kind === 'folder') await mkdir(at, { mode: entry.mode | 0o700 });
    if (entry.kind === 'link') await symlink(entry.target, at);
    if (entry.kind === 'file') await putFile(blocks, entry, at);
  }
  for (const { kind, path, mode } of entries) if (kind === 'folder') await chmod(join(root, path), mode);
}

async function putFile(
  blocks: Blocks,
  { size, mode, changed, blocks: pieces }: Extract<Entry, { kind: 'file' }>,
  to: string,
): Promise<void> {
  const handle = await open(to, 'wx', mode);
  const next = pieces.values();
  const work = async () => {
    for (const [number, name] of next) await handle.write(await blocks.get(name), 0, null, number * BLOCK);
  };
  try {
    await handle.truncate(size);
    await Promise.all(Array.from({ length: AT_ONCE }, work));
    await handle.chmod(mode);
    if (changed !== undefined) await handle.utimes(changed / 1000, changed / 1000);
  } finally {
    await handle.close();
  }
}
