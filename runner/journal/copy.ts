/** Copies a journal for another computer, and checks one that comes back. */
import { backup, DatabaseSync } from 'node:sqlite';
import { assertNotNewer, versionOf } from './schema.ts';
import { journalError, PATIENCE_MS, sqliteCode } from './sqlite-error.ts';

/** The copy is a single file, which includes the events that are still in the write-ahead log. */
export async function copyJournal(from: string, to: string): Promise<void> {
  const db = new DatabaseSync(from, { timeout: PATIENCE_MS });
  try {
    await backup(db, to);
  } catch (error) {
    throw journalError(error, from);
  } finally {
    db.close();
  }
}

/** Why `copy` can't replace `original`, if it can't. Also moves the copy's write-ahead log into its main file. */
export function problemOfCopy(copy: string, original: string): string | undefined {
  const events = eventsOf(copy);
  if (!events) return 'its journal is missing or damaged';
  const isContinued = (eventsOf(original) ?? []).every((event, index) => event === events[index]);
  return isContinued ? undefined : 'its journal lacks progress that was made here';
}

/** A line that identifies each event. Undefined if the file is damaged. */
function eventsOf(file: string): unknown[] | undefined {
  let db: DatabaseSync | undefined;
  try {
    db = new DatabaseSync(file, { timeout: PATIENCE_MS });
    if (db.prepare('PRAGMA integrity_check(1)').get()?.integrity_check !== 'ok') return undefined;
    assertNotNewer(db, file);
    db.exec('PRAGMA wal_checkpoint(TRUNCATE)');
    if (versionOf(db) === 0) return [];
    return db
      .prepare("SELECT concat_ws(' ', seq, at, type, run) AS line FROM events ORDER BY seq")
      .all()
      .map(({ line }) => line);
  } catch (error) {
    if (sqliteCode(error) === undefined) throw error;
    return undefined;
  } finally {
    db?.close();
  }
}
