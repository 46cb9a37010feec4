/** What the repository holds: backups, and the claims in each. */

import { posix } from 'node:path';
import { z } from 'zod';
import { KfsError } from '../../../base/errors.ts';
import { namesNear } from '../../near.ts';
import type { BackupPrograms } from './programs.ts';

export type Repository = Pick<BackupPrograms, 'ask'>;

export interface Backup {
  id: string;
  time: string;
  /** The size of all files, and how much of that was new to the repository. */
  bytes: number;
  added: number;
}

const snapshotSchema = z.object({
  id: z.string(),
  time: z.string(),
  summary: z.object({ total_bytes_processed: z.number(), data_added: z.number() }),
});

const volumeSchema = z.object({
  volume: z.string(),
  /** `NAMESPACE/NAME`, or null if the volume had no claim. */
  claim: z.string().nullable(),
  class: z.string().nullable(),
  size: z.string(),
  volumeMode: z.string(),
  /** Where its data is in the backup, or null if it's of a kind that isn't backed up. */
  path: z.string().nullable(),
});

export type SavedVolume = z.infer<typeof volumeSchema>;

/** As many characters as restic itself shows. */
const ID_LENGTH = 8;

/** The oldest comes first. */
export async function listBackups(repository: Repository): Promise<Backup[]> {
  const snapshots = JSON.parse(await repository.ask('snapshots', '--tag=cluster', '--json'));
  return z
    .array(snapshotSchema)
    .parse(snapshots)
    .map(({ id, time, summary }) => ({
      id: id.slice(0, ID_LENGTH),
      time: new Date(time).toISOString(),
      bytes: summary.total_bytes_processed,
      added: summary.data_added,
    }))
    .sort((a, b) => a.time.localeCompare(b.time));
}

/** Without an id, the newest. */
export async function chooseBackup(repository: Repository, id = 'latest'): Promise<Backup> {
  const backups = await listBackups(repository);
  if (backups.length === 0)
    throw new KfsError('refused', 'there is no backup yet', { next: 'take one: kfs backup now' });
  const wanted = id.trim().toLowerCase().slice(0, ID_LENGTH);
  const found = wanted === 'latest' ? backups.at(-1) : backups.find(backup => backup.id === wanted);
  if (found) return found;
  throw new KfsError('usage', `there is no backup ${id}`, { next: 'take an id from: kfs backup list' });
}

export async function volumesIn(repository: Repository, { id }: Backup): Promise<SavedVolume[]> {
  return z.array(volumeSchema).parse(JSON.parse(await repository.ask('dump', id, '/claims.json')));
}

/** The list of claims is written before the volumes are read, so only the backup's own files say what was saved. */
export async function contentsOf(
  repository: Repository,
  backup: Backup,
): Promise<(SavedVolume & { saved: boolean })[]> {
  const volumes = await volumesIn(repository, backup);
  const parents = new Set(volumes.flatMap(({ path }) => (path ? [posix.dirname(path)] : [])));
  const paths = parents.size > 0 ? (await repository.ask('ls', backup.id, ...parents)).split('\n') : [];
  return volumes.map(volume => ({
    ...volume,
    saved: volume.path !== null && paths.includes(posix.resolve(volume.path)),
  }));
}

/** A sentence, if the backup lacks volumes that it should have, or if that can't be told. */
export async function warningAbout(repository: Repository, backup: Backup): Promise<string | undefined> {
  try {
    const lacking = (await contentsOf(repository, backup)).filter(({ path, saved }) => path && !saved);
    if (lacking.length === 0) return undefined;
    const names = lacking.map(({ claim, volume }) => claim ?? volume).join(', ');
    return `The backup ${backup.id} is incomplete: it lacks ${names}. To restore an older one, use --from.`;
  } catch (error) {
    if (!(error instanceof KfsError) || error.code !== 'step-failed') throw error;
    return `The backup ${backup.id} may be incomplete: ${error.message}`;
  }
}

export type SavedClaim = SavedVolume & { claim: string; path: string };

export async function findClaim(repository: Repository, backup: Backup, claim: string): Promise<SavedClaim> {
  const volumes = await contentsOf(repository, backup);
  const found = volumes.find(volume => volume.claim === claim);
  if (found?.path && !found.saved)
    throw new KfsError(
      'step-failed',
      `the backup ${backup.id} lacks ${claim}, because its volume couldn't be read then`,
      {
        next: 'take an older id from `kfs backup list`, and name it with --from',
      },
    );
  if (found?.path) return { ...found, claim, path: found.path };
  if (found)
    throw new KfsError(
      'refused',
      `${claim} isn't in the backup, because its class is neither block nor shared`,
      {
        next: 'for future backups, copy its files to a claim of one of these classes',
      },
    );
  const claims = volumes.flatMap(volume => volume.claim ?? []);
  const near = new Set([...claims.filter(one => one.endsWith(`/${claim}`)), ...namesNear(claim, claims)]);
  throw new KfsError('usage', `the backup ${backup.id} has no claim ${claim}`, {
    next:
      near.size > 0
        ? `did you mean ${[...near].join(', ')}?`
        : 'write NAMESPACE/CLAIM as `kfs backup claims` shows it, or name an older backup with --from',
  });
}
