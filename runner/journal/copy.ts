/** Copies a journal for another computer, and checks one that comes back. */
import { backup, DatabaseSync } from 'node:sqlite';
import type { Recorded } from './journal.ts';
import { repeatedChecks } from './repeats.ts';
import { assertNotNewer, versionOf } from './schema.ts';
import { journalError, PATIENCE_MS, sqliteCode } from './sqlite-error.ts';

/** The copy is a single file, which includes the events that are still in the write-ahead log. */
export async function copyJournal(from: string, to: string): Promise<void> {
  using db = new DatabaseSync(from, { timeout: PATIENCE_MS });
  try {
    await backup(db, to);
  } catch (error) {
    throw journalError(error, from);
  }
}

/** Why `copy` can't replace `original`, if it can't. Also moves the copy's write-ahead log into its main file. */
export function problemOfCopy(copy: string, original: string): string | undefined {
  const events = eventsOf(copy);
  if (!events) return 'its journal is missing or damaged';
  const ours = eventsOf(original) ?? [];
  // The other computer may have pruned checks, which its newer ones repeat.
  const newer = events.filter(({ seq }) => seq > (ours.at(-1)?.seq ?? 0));
  const repeated = repeatedChecks([...ours, ...newer].map(({ event }) => event));
  const linesOf = (all: Recorded[]) =>
    all.flatMap(({ seq, event }) => {
      const run = 'run' in event ? event.run : '';
      return repeated.has(run) ? [] : `${seq} ${event.at} ${event.type} ${run}`;
    });
  const theirs = linesOf(events);
  const isContinued = linesOf(ours).every((line, index) => line === theirs[index]);
  return isContinued ? undefined : 'its journal lacks progress that was made here';
}

/** Undefined if the file is damaged. */
function eventsOf(file: string): Recorded[] | undefined {
  try {
    using db = new DatabaseSync(file, { timeout: PATIENCE_MS });
    if (db.prepare('PRAGMA integrity_check(1)').get()?.integrity_check !== 'ok') return undefined;
    assertNotNewer(db, file);
    db.exec('PRAGMA wal_checkpoint(TRUNCATE)');
    if (versionOf(db) === 0) return [];
    return db
      .prepare('SELECT seq, body FROM events ORDER BY seq')
      .all()
      .map(({ seq, body }) => ({ seq: Number(seq), event: JSON.parse(body as string) }));
  } catch (error) {
    if (sqliteCode(error) === undefined && !(error instanceof SyntaxError)) throw error;
    return undefined;
  }
}
