/** Whether `kfs install serve --boot` runs. The service holds a lock, which ends with its process. */
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Lock, tryLock } from '../../base/lock.ts';

const lockIn = (folder: string): string => join(folder, 'serving.lock');

/** `isServing` holds the lock for a moment, so this tries several times. Undefined if another service has it. */
export async function markServing(folder: string): Promise<Lock | undefined> {
  for (let attempt = 0; attempt < 10; attempt++) {
    const lock = tryLock(lockIn(folder));
    if (lock) return lock;
    await sleep(50);
  }
  return undefined;
}

export function isServing(folder: string): boolean {
  const lock = tryLock(lockIn(folder));
  lock?.release();
  return lock === undefined;
}
