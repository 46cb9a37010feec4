/** A file or a folder as a list: what is in it, where, and in which blocks. */
import type { Stats } from 'node:fs';
import { chmod, lstat, mkdir, open, readdir, readlink, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { BLOCK, type Blocks } from './blocks.ts';
import { type Extent, extentsOf } from './extents.ts';

const anyEntry = z.object({ path: z.string(), mode: z.number() });
export const entrySchema = z.discriminatedUnion('kind', [
  anyEntry.extend({ kind: z.literal('folder') }),
  anyEntry.extend({ kind: z.literal('link'), target: z.string() }),
  anyEntry.extend({
    kind: z.literal('file'),
    size: z.number(),
    /** The modification time in ms since 1970, because steps ask which of two files is newer. */
    changed: z.number().optional(),
    /** Each block's position and name. A block that isn't listed is a hole. */
    blocks: z.array(z.tuple([z.number(), z.string().regex(/^[0-9a-f]{64}$/)])),
  }),
]);
export type Entry = z.infer<typeof entrySchema>;

/** Smaller files are read without asking where their data is. */
const SMALL = 16 * BLOCK;
/** Blocks that are read, compressed and written at once. */
const AT_ONCE = 4;
const ZEROS = Buffer.alloc(BLOCK);

/** Lists what is at `root`, itself first, and stores its blocks. Sockets and pipes belong to a process, and are left out. */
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
  const stored: [number, string][] = [];
  const numbers = blocksOf(extents);
  await using handle = await open(file);
  const work = async () => {
    const buffer = Buffer.alloc(BLOCK);
    for (let next = numbers.next(); !next.done; next = numbers.next()) {
      const { bytesRead } = await handle.read(buffer, 0, BLOCK, next.value * BLOCK);
      const bytes = buffer.subarray(0, bytesRead);
      if (!bytes.equals(ZEROS.subarray(0, bytesRead))) stored.push([next.value, await blocks.put(bytes)]);
    }
  };
  await inParallel(work);
  return stored.sort(([a], [b]) => a - b);
}

/** Waits for all workers even if one fails, so that none still writes while the caller cleans up. */
async function inParallel(work: () => Promise<void>): Promise<void> {
  for (const result of await Promise.allSettled(Array.from({ length: AT_ONCE }, work)))
    if (result.status === 'rejected') throw result.reason;
}

/** Numbers of the blocks that have data, each once. */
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
  { size, mode, changed, blocks: listed }: Extract<Entry, { kind: 'file' }>,
  to: string,
): Promise<void> {
  await using handle = await open(to, 'wx', mode);
  const next = listed.values();
  const work = async () => {
    for (const [number, name] of next) {
      const block = await blocks.get(name);
      // A nearly full disk takes only a part, and fails at the next write.
      for (let done = 0; done < block.length; )
        done += (await handle.write(block, done, block.length - done, number * BLOCK + done)).bytesWritten;
    }
  };
  await handle.truncate(size);
  await inParallel(work);
  await handle.chmod(mode);
  if (changed !== undefined) await handle.utimes(changed / 1000, changed / 1000);
}
