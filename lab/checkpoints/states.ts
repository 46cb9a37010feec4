/**
 * States of a whole lab that are kept in the cache folder, for any checkout: the disks of all machines at one moment,
 * and the state folder that belongs to them. What they have in common is there once. The oldest go when all together
 * are too large; one that is not whole has no name, and is not found.
 */
import { mkdir, readdir, readFile, rename, rm, stat, statfs, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { KfsError } from '../../base/errors.ts';
import { cacheFolder, takeLock } from '../../software/builder/cache.ts';
import { run } from '../../software/builder/process.ts';
import { filesAt } from '../disks.ts';
import { Blocks } from './blocks.ts';
import { BLOCK, type Entry, putTree, storeTree } from './tree.ts';

const GIB = 2 ** 30;
/** All together on the disk, bytes. */
const LIMIT = 20 * GIB;
/** What stays free for the machines and everybody else: less than this, and nothing is kept. */
const RESERVE = 5 * GIB;
/** A save that would leave less than this ends, because a machine on a full disk loses what it writes. */
const SPARE = 2 * GIB;

/** Paths relative to the folder that all of it is in. */
interface Checkpoint {
  /** Milliseconds since 1970. */
  savedAt: number;
  trees: { path: string; entries: Entry[] }[];
  /** Folders whose files are never changed, only replaced: kept as second names of the same files. */
  linked: string[];
}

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

/** What whoever keeps a state writes beside it, to find it again. */
export type About = Record<string, string | boolean>;

/** Files of a process that works there: they are of no use to another. */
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
    const read = (name: string) => readFile(join(this.#dir, name, 'about.json'), 'utf8');
    return Promise.all(names.map(async name => ({ name, about: JSON.parse(await read(name)) as About })));
  }

  /** Keeps what is in `root`. `signal` gives the save up, and an older state of this name stays. */
  async keep(
    name: string,
    about: About,
    { root, copied, linked, disks, still }: RunningLab,
    signal?: AbortSignal,
  ): Promise<void> {
    await this.#locked(async blocks => {
      const pieces = {
        put: (bytes: Buffer) => {
          signal?.throwIfAborted();
          return blocks.put(bytes);
        },
      };
      await this.#needRoom(blocks);
      const draft = join(this.#dir, `.${name}.draft`);
      await rm(draft, { recursive: true, force: true });
      await mkdir(draft);
      try {
        await storeTree(pieces, join(root, disks));
        const trees: Checkpoint['trees'] = [];
        await still(async () => {
          for (const path of [disks, ...copied])
            trees.push({ path, entries: await storeTree(pieces, join(root, path), OF_A_PROCESS) });
        });
        for (const path of linked) await link(join(root, path), join(draft, path));
        const kept: Checkpoint = { savedAt: Date.now(), trees, linked };
        await writeFile(join(draft, 'about.json'), JSON.stringify(about));
        await writeFile(join(draft, 'state.json'), JSON.stringify(kept), { mode: 0o600 });
        await rm(join(this.#dir, name), { recursive: true, force: true });
        await rename(draft, join(this.#dir, name));
      } catch (error) {
        await rm(draft, { recursive: true, force: true });
        await this.#shrink(blocks, this.#limit);
        throw error;
      }
      await this.#shrink(blocks, this.#limit);
    });
  }

  /** Bytes that it takes when it is put back. */
  async size(name: string): Promise<number> {
    const pieces = (await this.#read(name)).trees.flatMap(({ entries }) =>
      entries.map(entry => (entry.kind === 'file' ? entry.blocks.length : 0)),
    );
    return pieces.reduce((sum, count) => sum + count * BLOCK, 0);
  }

  /** Makes each path of the state below `to`, which is a new folder; resolves with the paths. */
  async copyTo(name: string, to: string): Promise<string[]> {
    return this.#locked(async blocks => {
      const folder = join(this.#dir, name);
      const { trees, linked } = await this.#read(name);
      await utimes(folder, new Date(), new Date());
      const paths = [...trees.map(({ path }) => path), ...linked];
      for (const { path, entries } of trees) {
        await mkdir(join(to, path, '..'), { recursive: true });
        await putTree(blocks, entries, join(to, path));
      }
      for (const path of linked) await link(join(folder, path), join(to, path));
      return paths;
    });
  }

  async remove(name: string): Promise<void> {
    await this.#locked(async blocks => {
      await rm(join(this.#dir, name), { recursive: true, force: true });
      await this.#shrink(blocks, this.#limit);
    });
  }

  async #read(name: string): Promise<Checkpoint> {
    return JSON.parse(await readFile(join(this.#dir, name, 'state.json'), 'utf8')) as Checkpoint;
  }

  async #locked<T>(work: (blocks: Blocks) => Promise<T>): Promise<T> {
    await mkdir(this.#dir, { recursive: true, mode: 0o700 });
    const lock = await takeLock(join(this.#dir, '.lock'), 'a saved state');
    try {
      return await work(await Blocks.open(join(this.#dir, '.blocks'), this.#spare));
    } finally {
      await lock.release();
    }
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

  /** Old states make room for a new one. */
  async #needRoom(blocks: Blocks): Promise<void> {
    if ((await this.#free()) < RESERVE) await this.#shrink(blocks, this.#limit / 2);
    if ((await this.#free()) >= RESERVE) return;
    throw new KfsError('disk-full', `less than ${RESERVE / GIB} GiB are free in ${this.#dir}`, {
      next: 'free some space there, or set XDG_CACHE_HOME to a directory on a larger disk',
    });
  }

  /** Removes the oldest states until the others take no more than this, and the pieces that no state has. */
  async #shrink(blocks: Blocks, limit: number): Promise<void> {
    const sizes = await blocks.sizes();
    const wanted = new Set<string>();
    const files = new Set<number>();
    let total = 0;
    for (const name of (await this.#all()).reverse()) {
      const kept = await this.#read(name);
      const own = piecesOf(kept).filter(piece => !wanted.has(piece));
      total += own.reduce((sum, piece) => sum + (sizes.get(piece) ?? 0), 0);
      for (const path of kept.linked) total += await newIn(join(this.#dir, name, path), files);
      if (total > limit && wanted.size > 0) await rm(join(this.#dir, name), { recursive: true, force: true });
      else for (const piece of own) wanted.add(piece);
    }
    await blocks.retain(wanted);
  }
}

const piecesOf = ({ trees }: Checkpoint): string[] => [
  ...new Set(
    trees.flatMap(({ entries }) =>
      entries.flatMap(entry => (entry.kind === 'file' ? entry.blocks.map(([, piece]) => piece) : [])),
    ),
  ),
];

/** Bytes of the files below `folder` that aren't among those `seen`, by the number of what their names stand for. */
async function newIn(folder: string, seen: Set<number>): Promise<number> {
  const files = await Promise.all((await filesAt(folder)).map(file => stat(file)));
  const added = files.filter(({ ino }) => !seen.has(ino));
  for (const { ino } of added) seen.add(ino);
  return added.reduce((sum, { blocks }) => sum + blocks * 512, 0);
}

/** A second name for each file, or a copy where the two folders are on different file systems. */
async function link(from: string, to: string): Promise<void> {
  const copy = (how: string[]) => run(['cp', '-a', ...how, from, to], { what: `saving ${from}` });
  try {
    await copy(['--link']);
  } catch {
    await rm(to, { recursive: true, force: true });
    await copy(['--reflink=auto']);
  }
}
