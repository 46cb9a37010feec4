/** The one place that brings a state directory up to date. Every command begins here, except a dry run. */
import { accessSync, constants, existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { withLockSync } from '../../base/lock.ts';
import { type StatePaths, statePaths } from '../../runner/state.ts';
import { migrateState, STATE_FORMAT } from '../migrations/state.ts';
import { readAbout, writeAbout } from './about.ts';
import { isExposed, protect } from './git-clean.ts';
import { keysOf, mayBeReal } from './machines.ts';

/** Throws state-broken for a newer format. Creates no directory, and writes nothing into one that is up to date. */
export function openState(paths: StatePaths, tell: (line: string) => void = () => {}): void {
  const own = statePaths(paths.root);
  if (![own.about, own.plan, own.journal, own.pki].some(path => existsSync(path))) return;
  const about = readAbout(paths);
  // Under sudo, a new file would lock the directory's owner out.
  if (statSync(paths.root).uid !== process.getuid?.()) return;
  try {
    accessSync(paths.root, constants.W_OK);
    if (isExposed(paths.root) && mayBeReal(paths)) protect(paths.root);
    const keys = keysOf(paths) ?? about.keys;
    if (about.format < STATE_FORMAT || keys?.root !== about.keys?.root)
      withLockSync(join(paths.root, '.state.lock'), () => update(paths, tell));
  } catch (error) {
    // Looking must work on a read-only disk, and so must making room on a full one. The next command tries again.
    if (!isUnwritable(error)) throw error;
  }
}

/** Reads again, because another command may have been first. */
function update(paths: StatePaths, tell: (line: string) => void): void {
  const { format } = readAbout(paths);
  const keys = keysOf(paths);
  migrateState(format, { paths: statePaths(paths.root), isReal: keys?.machines === 'real', tell });
  writeAbout(paths, { format: STATE_FORMAT, keys });
}

const UNWRITABLE = ['EROFS', 'EACCES', 'EPERM', 'ENOSPC', 'EDQUOT'];
/** SQLITE_READONLY, SQLITE_FULL, and SQLITE_CANTOPEN, from the lock. */
const UNLOCKABLE = [8, 13, 14];

function isUnwritable(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  const { code = '', errcode = 0 } = error as { code?: string; errcode?: number };
  return UNWRITABLE.includes(code) || UNLOCKABLE.includes(errcode & 0xff) || isUnwritable(error.cause);
}
