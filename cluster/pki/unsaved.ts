/** After machines have joined, the reader's backup lacks their keys. */
import { globSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { StatePaths } from '../../runner/state.ts';
import { filesBehindLinks } from './files.ts';

/** What to do about it; undefined if there's nothing to do, or no backup yet. */
export function adviceOnBackup({ root, pki }: StatePaths): string | undefined {
  const backups = globSync(join(root, 'backup*.pem')).map(changed);
  if (backups.length === 0) return undefined;
  const newest = Math.max(...backups);
  const isNewer = filesBehindLinks(pki).some(file => newest < changed(join(pki, file)));
  return isNewer
    ? "Your backup doesn't contain the new keys yet. Make another one: kfs run trust-backup"
    : undefined;
}

const changed = (file: string): number => statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;
