/**
 * What the backups of earlier editions lack. They are never rewritten, so every reading makes up for it.
 *
 * Two differences need no code. Up to 1.0.0, the label `kfs/backup=no` excluded nothing. Up to 1.1.0, a report said
 * `complete` even if a volume was missing, so only the backup's own files tell what was saved.
 */
import { globSync } from 'node:fs';
import { join } from 'node:path';

/** The third edition wrote no reports, and tagged no run. */
export const shouldHaveReport = (tags: string[]): boolean => tags.some(tag => tag.startsWith('run='));

/** The third edition tagged no versions either, but its backups have their software. */
export function versionInMirror(mirror: string, component: string): string | undefined {
  const versions = globSync('[0-9]*', { cwd: join(mirror, component) });
  return versions.length === 1 ? versions[0] : undefined;
}

/** What to do if a repository without an envelope doesn't open. */
export const WITHOUT_ENVELOPE =
  "this repository needs the machines' passphrase, which editions up to 1.1.0 had you add to your paper";
