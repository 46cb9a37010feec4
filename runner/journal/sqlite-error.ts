/** What SQLite and the file system complain about, in words a person can act on. */
import { statfsSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { KfsError } from '../../base/errors.ts';

/** Primary result codes of SQLite; `errcode` carries them in its low byte. */
const BUSY = 5;
const READONLY = 8;
const IOERR = 10;
const CORRUPT = 11;
const FULL = 13;
const CANTOPEN = 14;
const CONSTRAINT = 19;
const NOTADB = 26;

/** An extended code: the file ends within a page. */
const SHORT_READ = 522;

const DISK_FULL = ['ENOSPC', 'EDQUOT', 'EFBIG'];

/**
 * How long SQLite waits for others who use the same file, milliseconds: a runner that opens or closes the journal has it
 * for itself for a moment.
 */
export const PATIENCE_MS = 5000;

/** Primary result code of an error that SQLite threw, or undefined for another error. */
export function sqliteCode(error: unknown): number | undefined {
  const { code, errcode } = error as { code?: string; errcode?: number };
  return code === 'ERR_SQLITE_ERROR' && typeof errcode === 'number' ? errcode & 0xff : undefined;
}

export const isBusy = (error: unknown): boolean => sqliteCode(error) === BUSY;

/** The same error as a KfsError; what is neither SQLite's nor the file system's comes back as it was. */
export function journalError(error: unknown, file: string): unknown {
  if (error instanceof KfsError) return error;
  const sqlite = sqliteCode(error);
  const { code, message } = error as { code?: string; message: string };
  if (error instanceof SyntaxError) return damaged(file, "an entry can't be read", error);
  if (sqlite === FULL || DISK_FULL.includes(code ?? '')) return diskFull(file, error);
  if (sqlite === undefined) return code === undefined ? error : unwritable(file, message, error);
  if (sqlite === CORRUPT || sqlite === NOTADB) return damaged(file, message, error);
  if ((error as { errcode?: number }).errcode === SHORT_READ) return damaged(file, "it's cut short", error);
  if (sqlite === CONSTRAINT) return error;
  if (sqlite === BUSY) return inUse(file, error);
  if ([CANTOPEN, IOERR].includes(sqlite) && hasNoRoom(file)) return diskFull(file, error);
  if ([READONLY, CANTOPEN, IOERR].includes(sqlite)) return unwritable(file, message, error);
  return error;
}

/** SQLite reports an I/O error if its shared memory of 32 KiB doesn't fit beside the file. */
function hasNoRoom(file: string): boolean {
  try {
    const { bavail, bsize, blocks } = statfsSync(dirname(file));
    return blocks > 0 && bavail * bsize < 64 * 1024;
  } catch {
    return false;
  }
}

function diskFull(file: string, cause: unknown): KfsError {
  return new KfsError('disk-full', `the disk has no space left for ${file}`, {
    next: 'free some space (the journal is intact, running steps continue, and the runner records their results later)',
    cause,
  });
}

function inUse(file: string, cause: unknown): KfsError {
  return new KfsError('state-busy', `another process has locked ${file} for ${PATIENCE_MS / 1000} s`, {
    next: 'try again in a moment, or end the other kfs process first',
    cause,
  });
}

function unwritable(file: string, message: string, cause: unknown): KfsError {
  return new KfsError('state-broken', `cannot write ${file}: ${message}`, {
    next: 'make the directory writable, or use another directory with --state',
    cause,
  });
}

export function damaged(file: string, message: string, cause?: unknown): KfsError {
  return new KfsError('state-broken', `${file} is damaged: ${message}`, {
    next: `move ${basename(file)}* away, and put a copy from a backup in its place, or go on without one (kfs has changed nothing, and the checks will find the steps that are already done)`,
    cause,
  });
}
