/**
 * A lock between processes. The kernel releases it when its process dies, so there is never a stale one.
 *
 * Node has no call for file locks, so this is an exclusive transaction on an empty SQLite database. SQLite uses
 * fcntl(2), which CephFS enforces across machines. Never delete or replace a lock file, and don't open it in a process
 * that holds it: closing any descriptor of a file releases that process's fcntl locks. The lock isn't reentrant.
 */
import { mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { setTimeout as sleep } from 'node:timers/promises';
import { KfsError } from './errors.ts';

export interface Lock extends Disposable {
  release(): void;
}

const SQLITE_BUSY = 5;
const WAIT_MS = 60_000;

/** The garbage collector closes a database to which nothing refers, and that would release its lock. */
const held = new Set<DatabaseSync>();

/** Returns undefined if somebody else holds the lock. Creates the file and its directory. */
export function tryLock(file: string): Lock | undefined {
  let database: DatabaseSync | undefined;
  try {
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    const opened = new DatabaseSync(file);
    database = opened;
    // With the journal in memory, no second file appears, and the lock needs no space on the disk.
    opened.exec('PRAGMA journal_mode = MEMORY; BEGIN EXCLUSIVE');
    held.add(opened);
    const release = () => void (held.delete(opened) && opened.close());
    return { release, [Symbol.dispose]: release };
  } catch (cause) {
    database?.close();
    const { errcode = 0, message } = cause as { errcode?: number; message: string };
    if ((errcode & 0xff) === SQLITE_BUSY) return undefined;
    throw new KfsError('state-broken', `can't write the lock ${file}: ${message}`, {
      next: `make ${dirname(file)} writable; the lock itself must be an empty file`,
      cause,
    });
  }
}

/** Waits for the lock, and holds it until `work` has settled. The signal ends only the wait. */
export async function withLock<T>(
  file: string,
  work: () => T | Promise<T>,
  waitMs = WAIT_MS,
  signal?: AbortSignal,
): Promise<T> {
  signal?.throwIfAborted();
  const nextPause = pauses(file, waitMs);
  let lock = tryLock(file);
  for (; !lock; lock = tryLock(file)) await sleep(nextPause(), undefined, signal && { signal });
  using _held = lock;
  return await work();
}

/** Blocks the thread while it waits, so a `withLock` of the same process can't finish meanwhile. */
export function withLockSync<T>(file: string, work: () => T, waitMs = WAIT_MS): T {
  const nextPause = pauses(file, waitMs);
  let lock = tryLock(file);
  for (; !lock; lock = tryLock(file))
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, nextPause());
  using _held = lock;
  return work();
}

/** Milliseconds until the next attempt. They are random, so that two who wait don't keep colliding. */
function pauses(file: string, waitMs: number): () => number {
  const deadline = performance.now() + waitMs;
  return () => {
    if (performance.now() < deadline) return 10 + Math.random() * 40;
    throw new KfsError('state-busy', `another process holds the lock ${file}`, {
      next: 'try again when the other kfs command has finished',
    });
  };
}
