/** Whether `kfs install serve --boot` runs. The service holds a lock, which ends with its process. */

import { join } from 'node:path';
import { type Lock, tryLock } from '../../base/lock.ts';
import { until } from '../../base/until.ts';

const lockIn = (folder: string): string => join(folder, 'serving.lock');

/** `isServing` holds the lock for a moment, so this tries several times. Undefined if another service has it. */
export const markServing = (folder: string): Promise<Lock | undefined> =>
  until(() => tryLock(lockIn(folder)), { timeout: 500, pause: 50 });

export function isServing(folder: string): boolean {
  const lock = tryLock(lockIn(folder));
  lock?.release();
  return lock === undefined;
}
