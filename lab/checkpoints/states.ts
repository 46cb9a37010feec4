/**
 * The checkpoints in the cache, for all checkouts. A checkpoint has the disks of a lab's machines at one moment, and
 * the state directory that belongs to them. It gets its name only when it's complete and flushed. The least recently
 * used ones are removed when the store grows too large.
 */
import { mkdir, readdir, rename, rm, stat, statfs, utimes } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { KfsError } from '../../base/errors.ts';
import { readJsonIfIntact } from '../../base/json-file.ts';
import { flush, replaceFile } from '../../base/replace-file.ts';
import { cacheFolder, takeLock } from '../../software/builder/cache.ts';
import { run } from '../../software/builder/process.ts';
import { filesAt } from '../disks.ts';
import { BLOCK, Blocks, DamagedBlock } from './blocks.ts';
import { entrySchema, putTree, storeTree } from './tree.ts';

const GIB = 2 ** 30;
/** All together on the disk, bytes. */
const LIMIT = 20 * GIB;
/** What stays free for the machines and everybody else: less than this, and nothing is saved. */
const RESERVE = 5 * GIB;
/** A save that would leave less than this ends, because a machine on a full disk loses what it writes. */
const SPARE = 2 * GIB;

/** `state.json`. Its paths are relative to the state directory. */
const checkpointSchema = z.object({
  /** Milliseconds since 1970. */
  savedAt: z.number(),
  trees: z.array(z.object({ path: z.string(), entries: z.array(entrySchema) })),
  /** Directories whose files are only ever replaced, so that hard links are enough to save them. */
  linked: z.array(z.string()),
});
type Checkpoint = z.infer<typeof checkpointSchema>;

export interface StateParts {
  /** Folders and files at `root`, copied while nothing changes them. */
  copied: string[];
  linked: string[];
}

export interface RunningLab extends StateParts {
  root: string;
  /** Copied first while machines write to them, so that little is left to be copied while `still` holds them. */
  disks: string;
  still(copy: () => Promise<void>): Promise<void>;
}

/** `about.json`: the caller's labels, by which it finds a checkpoint again. */
const aboutSchema = z.record(z.string(), z.union([z.string(), z.boolean()]));
export type About = z.infer<typeof aboutSchema>;

/** Locks and shared memory of the running process, which are of no use to a later one. */
const OF_A_PROCESS = /^owner\.(lock|pid)$|-shm$/;

export class CheckpointStore {
  readonly #dir: string;
  readonly #limit: number;
  readonly #spare: number;

  constructor(dir = cacheFolder('states'), limit = LIMIT, spare = SPARE) {
    this.#dir = dir;
    this.#limit = limit;
    this.#spare = spare;
  }

  /** The most recently used first. */
  async list(): Promise<{ name: string; about: About }[]> {
    const names = (await this.#all()).reverse();
    return names.flatMap(name => {
      const about = readJsonIfIntact(join(this.#dir, name, 'about.json'), aboutSchema);
      return about ? [{ name, about }] : [];
    });
  }

  /** Saves the lab in `root`. If the save fails or is aborted, an older checkpoint of this name stays. */
  async save(
    name: string,
    about: About,
    { root, copied, linked, disks, still }: RunningLab,
    signal?: AbortSignal,
  ): Promise<void> {
    await this.#locked(async blocks => {
      const abortable = {
        put: (bytes: Buffer) => {
          signal?.throwIfAborted();
          return blocks.put(bytes);
        },
      };
      await this.#removeDrafts(blocks);
      await this.#needRoom(blocks);
      const draft = join(this.#dir, `.${name}.draft`);
      await mkdir(draft);
      try {
        await storeTree(abortable, join(root, disks));
        const trees: Checkpoint['trees'] = [];
        await still(async () => {
          for (const path of [disks, ...copied])
            trees.push({ path, entries: await storeTree(abortable, join(root, path), OF_A_PROCESS) });
        });
        for (const path of linked) await link(join(root, path), join(draft, path));
        await blocks.flush();
        const checkpoint: Checkpoint = { savedAt: Date.now(), trees, linked };
        replaceFile(join(draft, 'about.json'), JSON.stringify(about));
        replaceFile(join(draft, 'state.json'), JSON.stringify(checkpoint), 0o600);
        await this.#drop(name);
        await rename(draft, join(this.#dir, name));
        flush(this.#dir);
      } catch (error) {
        await rm(draft, { recursive: true, force: true });
        throw error;
      } finally {
        await this.#shrink(blocks);
      }
    });
  }

  /** Bytes that it takes when it's restored. */
  async size(name: string): Promise<number> {
    const counts = (this.#read(name)?.trees ?? []).flatMap(({ entries }) =>
      entries.map(entry => (entry.kind === 'file' ? entry.blocks.length : 0)),
    );
    return counts.reduce((sum, count) => sum + count * BLOCK, 0);
  }

  /** Restores a checkpoint into the new directory `to`, and resolves with its paths. A damaged one is removed. */
  async copyTo(name: string, to: string): Promise<string[]> {
    return this.#locked(async blocks => {
      const folder = join(this.#dir, name);
      const checkpoint = this.#read(name);
      if (!checkpoint) {
        await this.#shrink(blocks);
        throw damaged(folder, 'its state.json is missing or damaged');
      }
      const { trees, linked } = checkpoint;
      await utimes(folder, new Date(), new Date());
      const paths = [...trees.map(({ path }) => path), ...linked];
      for (const { path, entries } of trees) {
        await mkdir(join(to, path, '..'), { recursive: true });
        await putTree(blocks, entries, join(to, path)).catch(async error => {
          if (!(error instanceof DamagedBlock)) throw error;
          await this.#removeUsersOf(error.block);
          throw damaged(folder, error.message);
        });
      }
      for (const path of linked) await link(join(folder, path), join(to, path));
      return paths;
    });
  }

  async remove(name: string): Promise<void> {
    await this.#locked(async blocks => {
      await this.#drop(name);
      await this.#shrink(blocks);
    });
  }

  #drop(name: string): Promise<void> {
    return rm(join(this.#dir, name), { recursive: true, force: true });
  }

  #read(name: string): Checkpoint | undefined {
    return readJsonIfIntact(join(this.#dir, name, 'state.json'), checkpointSchema);
  }

  /** Otherwise, every later run would choose one of these checkpoints and fail in the same way. */
  async #removeUsersOf(block: string): Promise<void> {
    for (const name of await this.#all()) {
      const checkpoint = this.#read(name);
      if (checkpoint && blocksOf(checkpoint).includes(block)) await this.#drop(name);
    }
  }

  /** A save that was killed has left a draft, and blocks that it hasn't flushed. */
  async #removeDrafts(blocks: Blocks): Promise<void> {
    const drafts = (await readdir(this.#dir)).filter(name => /^\..*\.draft$/.test(name));
    if (drafts.length > 0) await this.#shrink(blocks);
    for (const name of drafts) await this.#drop(name);
  }

  async #locked<T>(work: (blocks: Blocks) => Promise<T>): Promise<T> {
    const blocks = join(this.#dir, '.blocks');
    await mkdir(blocks, { recursive: true, mode: 0o700 });
    await using _lock = await takeLock(join(this.#dir, '.lock'), 'a saved state');
    return await work(new Blocks(blocks, this.#spare));
  }

  /** The least recently used first. */
  async #all(): Promise<string[]> {
    const names = (await readdir(this.#dir).catch(() => [])).filter(name => !name.startsWith('.'));
    const used = await Promise.all(names.map(async name => (await stat(join(this.#dir, name))).mtimeMs));
    return names.sort((a, b) => used[names.indexOf(a)]! - used[names.indexOf(b)]!);
  }

  async #free(): Promise<number> {
    const { bavail, bsize } = await statfs(this.#dir);
    return bavail * bsize;
  }

  /** Old checkpoints make room for a new one. */
  async #needRoom(blocks: Blocks): Promise<void> {
    if ((await this.#free()) < RESERVE) await this.#shrink(blocks, this.#limit / 2);
    if ((await this.#free()) >= RESERVE) return;
    throw new KfsError('disk-full', `less than ${RESERVE / GIB} GiB are free in ${this.#dir}`, {
      next: 'free some space there, or set XDG_CACHE_HOME to a directory on a larger disk',
    });
  }

  /** Removes damaged checkpoints, the oldest ones beyond `limit` bytes, and the blocks that none of the others uses. */
  async #shrink(blocks: Blocks, limit = this.#limit): Promise<void> {
    const sizes = await blocks.sizes();
    const wanted = new Set<string>();
    const files = new Set<number>();
    let total = 0;
    for (const name of (await this.#all()).reverse()) {
      const checkpoint = this.#read(name);
      if (!checkpoint) {
        await this.#drop(name);
        continue;
      }
      const own = blocksOf(checkpoint).filter(block => !wanted.has(block));
      total += own.reduce((sum, block) => sum + (sizes.get(block) ?? 0), 0);
      for (const path of checkpoint.linked) total += await newIn(join(this.#dir, name, path), files);
      if (total > limit && wanted.size > 0) await this.#drop(name);
      else for (const block of own) wanted.add(block);
    }
    await blocks.retain(wanted);
  }
}

const damaged = (folder: string, why: string): KfsError =>
  new KfsError('lab-failed', `the checkpoint ${folder} can't be restored and has been removed: ${why}`, {
    next: "the lab's disks are unchanged: repeat `kfs run`, or see the remaining chapters with `kfs lab back`",
  });

const blocksOf = ({ trees }: Checkpoint): string[] => [
  ...new Set(
    trees.flatMap(({ entries }) =>
      entries.flatMap(entry => (entry.kind === 'file' ? entry.blocks.map(([, block]) => block) : [])),
    ),
  ),
];

/** Bytes of the files below `folder` whose inodes aren't in `seen` yet. */
async function newIn(folder: string, seen: Set<number>): Promise<number> {
  const files = await Promise.all((await filesAt(folder)).map(file => stat(file)));
  const added = files.filter(({ ino }) => !seen.has(ino));
  for (const { ino } of added) seen.add(ino);
  return added.reduce((sum, { blocks }) => sum + blocks * 512, 0);
}

/** A hard link for each file, or a copy where the two folders are on different file systems. */
async function link(from: string, to: string): Promise<void> {
  const copy = (how: string[]) => run(['cp', '-a', ...how, from, to], { what: `saving ${from}` });
  try {
    await copy(['--link']);
  } catch {
    await rm(to, { recursive: true, force: true });
    await copy(['--reflink=auto']);
  }
}
