import assert from 'node:assert/strict';
import { readdirSync, writeFileSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';
import { test } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import type { Outcome } from '../events.ts';
import { type StatePaths, statePaths } from '../state.ts';
import { copyJournal, problemOfCopy } from './copy.ts';
import { openJournal } from './journal.ts';
import { prune } from './prune.ts';
import { readJournal } from './read-journal.ts';
import { rawFile } from './transcript.ts';

const CELL = {
  step: 'one',
  kind: 'gate',
  subject: 'n1',
  identity: 'id',
  digest: 'd',
  inputs: {},
  by: 'cli',
} as const;

/** A command for each letter, which checks the cell. A capital fails. The last command only opens the journal. */
function check(paths: StatePaths, runs: string, thenPrune = true): void {
  for (const run of runs) {
    using journal = openJournal(paths);
    const outcome: Outcome = /[A-Z]/.test(run) ? 'check-failed' : 'proven';
    journal.append({ type: 'run.started', at: 1, run, mode: 'check', ...CELL });
    writeFileSync(rawFile(paths, run), '');
    journal.append({ type: 'run.finished', at: 2, run, outcome, reason: '' });
  }
  if (thenPrune) openJournal(paths).close();
}

function runsIn(paths: StatePaths): string {
  using journal = readJournal(paths);
  return [...journal.events()].map(({ event }) => (event.type === 'run.started' ? event.run : '')).join('');
}

test('of passing checks in a row, the first and the last stay with their transcripts, and so does each failure', t => {
  const paths = statePaths(tempFolder(t));
  check(paths, 'abcdEFGhij');
  assert.equal(runsIn(paths), 'adEFGhj');
  assert.equal(readdirSync(paths.transcripts).sort().join('').replaceAll('.raw', ''), 'EFGadhj');
  using db = new DatabaseSync(paths.journal);
  assert.throws(() => db.exec('DELETE FROM events'), /append-only/);
});

test('if SQLite fails halfway, nothing is deleted', t => {
  const paths = statePaths(tempFolder(t));
  check(paths, 'abc', false);
  using db = new DatabaseSync(paths.journal);
  db.exec(`CREATE TEMP TRIGGER full BEFORE DELETE ON events WHEN old.type = 'run.finished'
    BEGIN SELECT RAISE(ABORT, 'full'); END`);
  prune(db, paths);
  assert.deepEqual([runsIn(paths), readdirSync(paths.transcripts).length], ['abc', 3]);
  assert.throws(() => db.exec('DELETE FROM events'), /append-only/);
});

test('a copy that was pruned elsewhere continues the journal, unless something has run here', async t => {
  const [here, there] = [statePaths(tempFolder(t)), statePaths(tempFolder(t))];
  check(here, 'abc', false);
  check(there, '');
  await copyJournal(here.journal, there.journal);
  check(there, 'def');
  assert.equal(runsIn(there), 'af');
  assert.equal(problemOfCopy(there.journal, here.journal), undefined);
  check(here, 'X');
  assert.match(problemOfCopy(there.journal, here.journal)!, /lacks progress/);
});
