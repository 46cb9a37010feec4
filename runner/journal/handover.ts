/** The mark of a journal that is somewhere else for now: whoever wrote on here would begin a second history. */
import { readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { KfsError } from '../../base/errors.ts';
import { flush, replaceFile } from '../../base/replace-file.ts';

export const WITHOUT_CLUSTER = 'kfs install back --without-cluster';

const fileOf = (journalFile: string): string => join(dirname(journalFile), 'away');

/** ISO 8601, since when; undefined while the journal is here. */
export function handedOverSince(journalFile: string): string | undefined {
  try {
    return readFileSync(fileOf(journalFile), 'utf8').trim();
  } catch {
    return undefined;
  }
}

export const markHandedOver = (journalFile: string, since: Date): void =>
  replaceFile(fileOf(journalFile), `${since.toISOString()}\n`);

export function markTakenBack(journalFile: string): void {
  rmSync(fileOf(journalFile), { force: true });
  flush(dirname(journalFile));
}

export function assertHere(journalFile: string): void {
  const since = handedOverSince(journalFile);
  if (since === undefined) return;
  const message = `since ${since}, the cluster has your plan, keys, and progress, because you ran kfs install away`;
  throw new KfsError('state-busy', message, {
    next: `take them back: kfs install back (if the cluster is down: ${WITHOUT_CLUSTER})`,
  });
}
