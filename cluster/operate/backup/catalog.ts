/** What the repository holds: backups, and the claims in each. */

import { posix } from 'node:path';
import { z } from 'zod';
import { KfsError } from '../../../base/errors.ts';
import { namesNear } from '../../../base/near.ts';
import { shouldHaveReport } from '../../migrations/backups.ts';
import type { BackupPrograms } from './programs.ts';

export type Repository = Pick<BackupPrograms, 'ask'>;

export interface Backup {
  id: string;
  time: string;
  /** The size of all files, and how much of that was new to the repository. */
  bytes: number;
  added: number;
  /** null if that is unknown. */
  complete: boolean | null;
  /** The snapshot that says what it lacks. There is none if the backup was cut off, or has been repaired since. */
  report?: string;
  edition?: string;
  versions: { kubernetes?: string | undefined; etcd?: string | undefined };
}

const snapshotSchema = z.object({
  id: z.string(),
  time: z.string(),
  tree: z.string().default(''),
  tags: z.array(z.string()).default([]),
  summary: z.object({ total_bytes_processed: z.number(), data_added: z.number() }).optional(),
});

const volumeSchema = z.object({
  volume: z.string(),
  /** `NAMESPACE/NAME`, or null if the volume had no claim. */
  claim: z.string().nullable(),
  /** Of the PVC. */
  labels: z.record(z.string(), z.string()).nullish(),
  class: z.string().nullable(),
  size: z.string(),
  volumeMode: z.string(),
  /** Where its data is in the backup, or null if it's excluded or of a kind that isn't backed up. */
  path: z.string().nullable(),
  /** Where its data would be without the label `kfs/backup=no`. */
  excluded: z.string().optional(),
});

const listedSchema = volumeSchema.extend({ annotations: z.record(z.string(), z.string()).nullish() });

/**
 * `partly`: the backup has the volume, but isn't known to have all its files. Then it doesn't count as `saved`.
 * `waived`: the reader has marked the claim with `kfs/backup=no`, so a backup without it is complete.
 */
export const contentSchema = volumeSchema.extend({
  saved: z.boolean(),
  partly: z.boolean(),
  waived: z.boolean().optional(),
});

export type SavedVolume = z.infer<typeof contentSchema>;

/** As many characters as restic itself shows. */
const ID_LENGTH = 8;

/** The oldest comes first. */
export async function listBackups(repository: Repository): Promise<Backup[]> {
  const snapshots = z.array(snapshotSchema).parse(JSON.parse(await repository.ask('snapshots', '--json')));
  return snapshots
    .filter(({ tags }) => tags.includes('cluster'))
    .map(({ id, time, tree, tags, summary }) => {
      const tag = (name: string) => tags.map(one => one.match(`^${name}=([\\w.+-]+)$`)?.[1]).find(Boolean);
      const report = snapshots.findLast(other => other.tags.includes(`tree=${tree}`));
      const edition = tag('edition');
      return {
        id: id.slice(0, ID_LENGTH),
        time: new Date(time).toISOString(),
        bytes: summary?.total_bytes_processed ?? 0,
        added: summary?.data_added ?? 0,
        complete: shouldHaveReport(tags) ? (report?.tags.includes('complete') ?? false) : null,
        ...(report && { report: report.id.slice(0, ID_LENGTH) }),
        ...(edition && { edition }),
        versions: { kubernetes: tag('kubernetes'), etcd: tag('etcd') },
      };
    })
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

/** The report's lines: first the missing parts, then restic's errors. Undefined if the report itself is missing. */
async function lacksOf(repository: Repository, { complete, report }: Backup): Promise<string[] | undefined> {
  if (complete !== false) return [];
  return report ? (await repository.ask('dump', report, '/lacks')).split('\n') : undefined;
}

/** The list of claims is written before the volumes are read, so only the backup's own files say what was saved. */
export async function contentsOf(repository: Repository, backup: Backup): Promise<SavedVolume[]> {
  const volumes = z
    .array(listedSchema)
    .parse(JSON.parse(await repository.ask('dump', backup.id, '/claims.json')))
    .map(({ annotations, ...volume }) => ({
      ...volume,
      waived: [volume.labels, annotations].some(all => all?.['kfs/backup'] === 'no'),
    }));
  const parents = new Set(volumes.flatMap(({ path }) => (path ? [posix.dirname(path)] : [])));
  const paths = parents.size > 0 ? (await repository.ask('ls', backup.id, ...parents)).split('\n') : [];
  const lacks = await lacksOf(repository, backup);
  return volumes.map(volume => {
    const path = volume.path && posix.resolve(volume.path);
    if (!path || !paths.includes(path)) return { ...volume, saved: false, partly: false };
    const partly = lacks?.some(line => [...'/: '].some(end => line.includes(path.slice(1) + end))) ?? true;
    return { ...volume, saved: !partly, partly };
  });
}

/** A sentence, if the backup lacks something. */
export async function flawOf(repository: Repository, backup: Backup): Promise<string | undefined> {
  const lacks = await lacksOf(repository, backup);
  if (!lacks) return `the backup ${backup.id} counts as incomplete: it was cut off, or has been repaired`;
  const claims = (await contentsOf(repository, backup))
    .filter(({ claim, path, saved, waived }) => !saved && (path || (claim && !waived)))
    .map(({ claim, volume, partly }) => `${partly ? 'files of ' : ''}${claim ?? volume}`);
  const names =
    [...lacks.filter(line => /^(today's|your|the) /.test(line)), ...claims].join(', ') || lacks[0];
  return names && `the backup ${backup.id} is incomplete: it lacks ${names}`;
}

/** An incomplete backup has the newest data, and an older one has all of it. Only the reader can weigh that. */
export async function choiceBetween(repository: Repository, backup: Backup, flaw: string): Promise<KfsError> {
  const whole = (await listBackups(repository)).findLast(({ complete }) => complete);
  const other = whole
    ? `The newest complete one is ${whole.id}, of ${whole.time.slice(0, 10)}`
    : 'None is known to be complete';
  return new KfsError('refused', flaw, { next: `to use it anyway, add --from ${backup.id}. ${other}` });
}

export type SavedClaim = SavedVolume & { claim: string; path: string };

export async function findClaim(repository: Repository, backup: Backup, claim: string): Promise<SavedClaim> {
  const volumes = await contentsOf(repository, backup);
  const found = volumes.find(volume => volume.claim === claim);
  if (found?.path && !found.saved && !found.partly)
    throw new KfsError(
      'step-failed',
      `the backup ${backup.id} lacks ${claim}, because its volume couldn't be read then`,
      {
        next: 'take an older id from `kfs backup list`, and name it with --from',
      },
    );
  if (found?.path) return { ...found, claim, path: found.path };
  if (found?.excluded)
    throw new KfsError(
      'refused',
      `${claim} isn't in the backup ${backup.id}, because its label kfs/backup=no excluded it`,
      {
        next: 'name a backup from before that label with --from. If the PVC is gone, apply its manifest to get an empty one',
      },
    );
  if (found)
    throw new KfsError(
      'refused',
      `${claim} isn't in the backup, because its class is neither block nor shared`,
      {
        next: 'for future backups, copy its files to a PVC of one of these StorageClasses',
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
