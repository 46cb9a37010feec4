/** A state directory has one writer, who holds a lock beside the journal. Its process id is there too, for messages. */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { KfsError } from '../../base/errors.ts';
import { type Lock, tryLock } from '../../base/lock.ts';
import { assertHere } from './handover.ts';
import { journalError } from './sqlite-error.ts';

/** Throws state-busy, naming the other's pid, while another process (or another journal of this one) owns it. */
export function takeOwnership(journalFile: string): Lock {
  const lock = lockJournal(journalFile);
  try {
    // Under the lock, because a handover may have ended a moment ago.
    assertHere(journalFile);
    return lock;
  } catch (error) {
    lock.release();
    throw error;
  }
}

/** Also works while the cluster has the journal. `next` replaces the usual advice if the lock is taken. */
export function lockJournal(journalFile: string, next?: string): Lock {
  const nameFile = join(dirname(journalFile), 'owner.pid');
  let lock = tryLock(join(dirname(journalFile), 'owner.lock'));
  if (!lock) throw busy(dirname(journalFile), nameFile, next);
  try {
    writeFileSync(nameFile, `${process.pid}\n`);
  } catch (error) {
    lock.release();
    throw journalError(error, nameFile);
  }
  const release = () => {
    if (!lock) return;
    rmSync(nameFile, { force: true });
    lock.release();
    lock = undefined;
  };
  return { release, [Symbol.dispose]: release };
}

/** Doesn't try the lock, because that could turn away a runner that is starting. */
export function hasOwner(journalFile: string): boolean {
  const pid = readPid(join(dirname(journalFile), 'owner.pid'));
  return pid !== undefined && existsSync(`/proc/${pid}`);
}

function busy(dir: string, nameFile: string, next?: string): KfsError {
  const pid = readPid(nameFile);
  const who = pid === undefined ? 'another runner' : `another runner, process ${pid},`;
  return new KfsError('state-busy', `${who} is using the state directory ${dirname(dir)}`, {
    next:
      next ??
      (pid === undefined
        ? 'end that runner first'
        : `use that runner, end it (kill ${pid}), or use another directory with --state`),
  });
}

function readPid(file: string): number | undefined {
  try {
    return Number.parseInt(readFileSync(file, 'utf8'), 10) || undefined;
  } catch {
    return undefined;
  }
}
