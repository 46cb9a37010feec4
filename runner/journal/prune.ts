/** Keeps daily checks from growing the journal. Every run that changed something or failed stays. */
import { readdirSync, rmSync } from 'node:fs';
import { join, parse } from 'node:path';
import type { DatabaseSync } from 'node:sqlite';
import type { JournalEvent } from '../events.ts';
import type { StatePaths } from '../state.ts';
import { repeatedChecks } from './repeats.ts';
import { refusal } from './schema.ts';
import { sqliteCode } from './sqlite-error.ts';

/** After fewer runs, new ones soon fill the free pages. */
const WORTH_SHRINKING = 5000;

/** One at a time, because a journal that was never pruned may not fit into the memory. */
function* eventsIn(db: DatabaseSync): Iterable<JournalEvent> {
  const rows = db.prepare('SELECT body FROM events ORDER BY seq');
  for (const { body } of rows.iterate()) yield JSON.parse(body as string);
}

/** Only the journal's owner may call this. If the disk has no room for it, the journal stays as it is. */
export function prune(db: DatabaseSync, paths: StatePaths): void {
  const runs = repeatedChecks(eventsIn(db));
  if (runs.size === 0) return;
  try {
    db.exec('BEGIN IMMEDIATE; DROP TRIGGER events_no_delete');
    const remove = db.prepare('DELETE FROM events WHERE run = ?');
    for (const run of runs) remove.run(run);
    db.exec(`${refusal('events', 'DELETE')} COMMIT`);
    for (const file of readdirSync(paths.transcripts))
      if (runs.has(parse(file).name)) rmSync(join(paths.transcripts, file));
    if (runs.size > WORTH_SHRINKING) db.exec('VACUUM');
  } catch (error) {
    if (db.isTransaction) db.exec('ROLLBACK');
    if (sqliteCode(error) === undefined) throw error;
  }
}
