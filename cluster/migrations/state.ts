/**
 * The formats of a state directory. `cluster/state/open.ts` notes the new format only after the last migration, so each
 * must be safe to repeat. A directory that can't be written is read as it is. A migration that was released is never changed.
 */
import { existsSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { KfsError } from '../../base/errors.ts';
import { handedOverSince } from '../../runner/journal/handover.ts';
import type { StatePaths } from '../../runner/state.ts';
import { migratedText, planDigest, savePlan } from '../plan/edit.ts';
import { plainData } from '../plan/yaml-text.ts';
import { hasFirstEditionList } from './plan.ts';

export interface Migrating {
  /** Of the directory itself, whatever `--plan` says. */
  paths: StatePaths;
  /** Its keys are those of real machines. */
  isReal: boolean;
  tell(line: string): void;
}

/** Any other plan keeps its bytes, which a check compares with the copy in the backups. */
function deleteFirstEditionList({ paths, tell }: Migrating): void {
  // During a handover, the cluster's copy is the one that counts.
  if (!existsSync(paths.plan) || handedOverSince(paths.journal) !== undefined) return;
  const text = readFileSync(paths.plan, 'utf8');
  if (!hasFirstEditionList(plainData(text))) return;
  try {
    const migrated = migratedText(text);
    if (migrated === text) return;
    savePlan(paths.plan, migrated, planDigest(text));
    tell(
      `deleted the versions that the first edition wrote into ${paths.plan}. Your cluster follows the book's, as before.`,
    );
  } catch (error) {
    // A plan that can't be edited still means the same, because reading migrates it.
    if (!(error instanceof KfsError) && !(error as NodeJS.ErrnoException).syscall) throw error;
  }
}

/** Real machines could inherit the lab's rehearsal of `trust-copies`. That step expects the passphrase in its first place. */
function undoRehearsedCopies({ paths, isReal, tell }: Migrating): void {
  const [rehearsed, passphrase] = [join(paths.root, 'away/paper/passphrase'), join(paths.root, 'passphrase')];
  if (!isReal || !existsSync(rehearsed) || existsSync(passphrase)) return;
  renameSync(rehearsed, passphrase);
  tell('the lab only rehearsed copying your keys off this computer. Copy them now: kfs run trust-copies');
}

/** The first list leads from format 1 to format 2. */
const MIGRATIONS = [[deleteFirstEditionList, undoRehearsedCopies]];

export const STATE_FORMAT = MIGRATIONS.length + 1;

export function migrateState(from: number, migrating: Migrating): void {
  for (const migration of MIGRATIONS.slice(from - 1).flat()) migration(migrating);
}
