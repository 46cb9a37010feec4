/**
 * The user's cache folder, and the one way in which something gets into it: made beside its final name, under
 * a lock, and renamed when it is whole. What has its final name was complete when it got it.
 */

import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { type FileHandle, mkdir, open, readFile, rename, rm, statfs } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execaSync } from 'execa';
import { KfsError } from '../../base/errors.ts';
import { formatSize } from '../../base/words.ts';

export { cacheFolder } from '../../base/cache-folder.ts';

/** What long work tells whoever waits for it; `done` of `total` in whatever unit the phase has. */
export interface Progress {
  phase: string;
  done: number;
  total: number;
  text: string;
}
export type Report = (progress: Progress) => void;

/** A short name for a set of inputs. */
export function digestOf(...inputs: (string | Buffer)[]): string {
  const hash = createHash('sha256');
  for (const input of inputs) hash.update(`${Buffer.byteLength(input)}\n`).update(input);
  return hash.digest('hex').slice(0, 16);
}

export interface Cached {
  /** The finished folder (or file). */
  path: string;
  /** What it is, for messages: "the builder". */
  what: string;
  /** Free space that making it needs, in bytes. */
  space: number;
  report?: Report;
  signal?: AbortSignal;
  /** Makes it at `draft`, which does not exist yet; leftovers of an interrupted try are gone. */
  make(draft: string): Promise<void>;
  /** Files of the finished thing that are missing or not what they were; if there are any, it is made again. */
  changed?(path: string): Promise<string[]>;
  /** Make it anew even if it is there: what is there keeps its name until the new one is whole. */
  fresh?: boolean;
  /** Removes a draft, where plain removal cannot (files of other users in a user namespace). */
  discard?(draft: string): Promise<void>;
}

/**
 * Returns the path of the finished thing; makes it first if it is not there, or not as it was made. Safe to call from
 * two processes.
 */
export async function cached(options: Cached): Promise<string> {
  const { path, what, fresh } = options;
  const discard = options.discard ?? (folder => rm(folder, { recursive: true, force: true }));
  const changed = async () => (await options.changed?.(path)) ?? [];
  if (!fresh && existsSync(path) && (await changed()).length === 0) return path;
  await mkdir(dirname(path), { recursive: true });
  await using _lock = await takeLock(`${path}.lock`, what, options);
  await endReplacing(path);
  if (!fresh && existsSync(path)) {
    const wrong = await changed();
    if (wrong.length === 0) return path;
    const text = `building ${what} again, because ${wrong.join(', ')} has changed since`;
    options.report?.({ phase: 'damaged', done: 0, total: 1, text });
    await discard(path);
  }
  await needSpace(dirname(path), options.space, what);
  const draft = beside(path, 'draft');
  if (existsSync(draft)) await discard(draft);
  await options.make(draft);
  options.signal?.throwIfAborted();
  await replace(path, draft, discard);
  return path;
}

const beside = (path: string, kind: 'draft' | 'old'): string =>
  join(dirname(path), `.${basename(path)}.${kind}`);

/** A folder cannot be renamed over another one: what was there steps aside first. */
async function replace(
  path: string,
  draft: string,
  discard: (folder: string) => Promise<void>,
): Promise<void> {
  const old = beside(path, 'old');
  if (existsSync(old)) await discard(old);
  if (existsSync(path)) await rename(path, old);
  await rename(draft, path);
  if (existsSync(old)) await discard(old);
}

/** What stepped aside comes back when the work ended before the new one had its name. */
async function endReplacing(path: string): Promise<void> {
  const old = beside(path, 'old');
  if (existsSync(old) && !existsSync(path)) await rename(old, path);
}

/** Refuses early instead of failing half-way; `next` says where room for these `bytes` comes from. */
export async function needSpace(
  folder: string,
  bytes: number,
  what: string,
  next = 'free some space there, or set XDG_CACHE_HOME to a directory on a larger disk',
): Promise<void> {
  const { bavail, bsize } = await statfs(folder);
  if (bavail * bsize >= bytes) return;
  throw new KfsError(
    'disk-full',
    `${what} needs ${formatSize(bytes)} in ${folder}, but only ${formatSize(bavail * bsize)} are free`,
    { next },
  );
}

export interface Lock extends AsyncDisposable {
  release(): Promise<void>;
}

function lockOn(handle: FileHandle): Lock {
  const release = () => handle.close();
  return { release, [Symbol.asyncDispose]: release };
}

/**
 * An exclusive lock, kept by the kernel on a file that stays: it ends with its owner, however that ends. The lock
 * belongs to our open file, on which the program `flock` takes it for us.
 */
export async function takeLock(
  file: string,
  what: string,
  options: { report?: Report; signal?: AbortSignal } = {},
): Promise<Lock> {
  const handle = await open(file, 'a+'); // NFS wants a lock's file open for reading, too
  try {
    for (let told = false; !holds(handle.fd); told = true) {
      if (!told)
        options.report?.({
          phase: 'wait',
          done: 0,
          total: 1,
          text: `waiting for another process, which is building ${what}`,
        });
      await sleep(300, undefined, { signal: options.signal });
    }
    return lockOn(handle);
  } catch (error) {
    await handle.close();
    throw error;
  }
}

/** The same lock, shared with others who share it: undefined at once while somebody has it for himself. */
export async function shareLock(file: string): Promise<Lock | undefined> {
  const handle = await open(file, 'a+'); // NFS wants a lock's file open for reading, too
  if (holds(handle.fd, '--shared')) return lockOn(handle);
  await handle.close();
  return undefined;
}

function holds(fd: number, how: '--shared' | '--exclusive' = '--exclusive'): boolean {
  const {
    exitCode: status,
    stderr,
    cause,
  } = execaSync('flock', ['-n', how, '3'], {
    // execa passes on any file descriptor, but its types know only those up to 9.
    stdio: ['ignore', 'ignore', 'pipe', fd as 3],
    reject: false,
  });
  if (status === 0 || status === 1) return status === 0; // 1: somebody else has it
  if (!cause) {
    const next =
      "use a directory on this computer's own disk, because some network file systems have no file locks";
    throw new KfsError('host-unsupported', `files can't be locked here: ${stderr.trim()}`, {
      next,
    });
  }
  throw new KfsError('host-unsupported', "flock (from util-linux) isn't installed", { cause });
}

/** Clock ticks after boot at which a process started: with its number, its identity. Empty if there is none. */
export async function startTime(pid: number): Promise<string> {
  const stat = await readFile(`/proc/${pid}/stat`, 'utf8').catch(() => '');
  return stat.slice(stat.lastIndexOf(')') + 2).split(' ')[19] ?? '';
}
