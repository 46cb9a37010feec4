/** What the restore of a namespace or a database needs from the backups. */
import { KfsError } from '../../../base/errors.ts';
import { type Backup, contentsOf, listBackups, type SavedVolume } from '../backup/catalog.ts';
import type { BackupPrograms } from '../backup/programs.ts';
import { restoreClaim } from '../backup/programs.ts';
import type { KubeObject } from './objects.ts';
import { parseObjects } from './trash.ts';

export interface Backups {
  /** The newest comes first. */
  list(): Promise<Backup[]>;
  volumes(backup: Backup): Promise<SavedVolume[]>;
  objects(backup: Backup, namespace: string): Promise<KubeObject[]>;
  /** Under its own name. `claim` is `NAMESPACE/NAME`. */
  restore(backup: Pick<Backup, 'id'>, claim: string, size?: string): Promise<void>;
}

const READ = 'kfs-restic dump --no-lock "$0" /etcd.db | kfs-namespace objects "$1" /dev/stdin';

export function backupsOver(programs: BackupPrograms): Backups {
  let all: Promise<Backup[]> | undefined;
  const contents = new Map<string, Promise<SavedVolume[]>>();
  return {
    list: () => (all ??= listBackups(programs).then(backups => backups.toReversed())),
    volumes(backup) {
      if (!contents.has(backup.id)) contents.set(backup.id, contentsOf(programs, backup));
      return contents.get(backup.id)!;
    },
    objects: async ({ id }, namespace) =>
      parseObjects(
        await programs.read(['backup-machine', 'bash', '-o', 'pipefail', '-c', READ, id, namespace]),
      ),
    restore: ({ id }, claim, size) =>
      programs.run(
        restoreClaim(id, claim, claim, size),
        new KfsError('step-failed', `${claim} isn't restored whole`, {
          next: 'correct what the lines above say, then run the same command again',
        }),
      ),
  };
}

/** A standby can be days behind, and the operator would promote it without asking. */
export const isPrimaryOf = (cluster: string, labels: Record<string, string> | null | undefined): boolean =>
  labels?.['cnpg.io/cluster'] === cluster && labels['cnpg.io/instanceRole'] === 'primary';

/** The volumes of the database's primary, or none unless the backup has them whole, and of one instance. */
export function primaryIn(volumes: SavedVolume[], namespace: string, cluster: string): string[] {
  const its = volumes.filter(
    ({ claim, labels }) => claim?.startsWith(`${namespace}/`) && isPrimaryOf(cluster, labels),
  );
  const instances = new Set(its.map(({ labels }) => labels?.['cnpg.io/instanceName']));
  return instances.size === 1 && its.every(({ saved }) => saved) ? its.map(({ claim }) => claim!) : [];
}
