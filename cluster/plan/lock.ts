/** One process at a time changes a plan: a command, the Plan page, or the install service. */
import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { withLockSync } from '../../base/lock.ts';

const held = new Set<string>();

/**
 * `work` must be synchronous, and may take the lock again. The lock lies beside the plan's real file, because several
 * state directories and links can lead to one plan.
 */
export function withPlanLock<T>(file: string, work: () => T): T {
  const real = existsSync(file) ? realpathSync(file) : resolve(file);
  if (held.has(real)) return work();
  held.add(real);
  try {
    return withLockSync(join(dirname(real), `.${basename(real)}.lock`), work);
  } finally {
    held.delete(real);
  }
}
