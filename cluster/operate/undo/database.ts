/** Rolls a database of CloudNativePG back to a backup. A ConfigMap keeps its manifest meanwhile, so the work can resume. */
import { z } from 'zod';
import { KfsError } from '../../../base/errors.ts';
import type { Backup } from '../backup/catalog.ts';
import { type Backups, isPrimaryOf, primaryIn } from './backups.ts';
import { retain, VOLUME } from './bind.ts';
import type { NamespaceApi } from './namespace-api.ts';
import {
  asNew,
  CLAIM,
  DATABASE,
  type KubeObject,
  keyOf,
  objectSchema,
  ownersOf,
  RESTORED_FROM,
} from './objects.ts';

const rollbackSchema = z.object({
  backup: z.object({ id: z.string(), time: z.string() }),
  /** `NAMESPACE/NAME` of the volumes that the primary had in the backup. */
  claims: z.array(z.string()),
  database: objectSchema,
  /** Only their metadata. */
  secrets: z.array(objectSchema),
});

export type Rollback = z.infer<typeof rollbackSchema>;

const noteName = (name: string): string => `kfs-restore-${name}`;

const belongsTo = (database: KubeObject) => (object: KubeObject) =>
  object.metadata.ownerReferences?.some(({ uid }) => uid === database.metadata.uid) ?? false;

export async function interruptedRollback(api: NamespaceApi, name: string): Promise<Rollback | undefined> {
  const note = await api.find('ConfigMap', noteName(name));
  return note && rollbackSchema.parse(JSON.parse((note.data as { rollback: string }).rollback));
}

/** With `begun`, its manifest is used, because the database may be gone by now. */
export async function planRollback(
  api: NamespaceApi,
  backups: Backups,
  name: string,
  backup: Backup,
  begun?: Rollback,
): Promise<Rollback> {
  if (begun?.backup.id === backup.id) return begun;
  const now = await api.find(DATABASE, name);
  const database = now ?? begun?.database;
  if (!database)
    throw new KfsError('refused', `there is no database ${api.name}/${name}`, {
      next: `kubectl get clusters.postgresql.cnpg.io --all-namespaces lists them. If you have deleted it: kfs restore namespace ${api.name}`,
    });
  const claims = primaryIn(await backups.volumes(backup), api.name, name);
  if (claims.length === 0)
    throw new KfsError('refused', `the backup ${backup.id} lacks the primary of ${api.name}/${name}`, {
      next: 'take another id from `kfs backup list`, and name it with --from',
    });
  const secrets = (await api.list('Secret'))
    .filter(belongsTo(database))
    .map(({ apiVersion, kind, metadata: { name, ownerReferences } }) => ({
      ...{ apiVersion, kind },
      metadata: { name, ownerReferences },
    }));
  return {
    ...{ backup: { id: backup.id, time: backup.time }, claims, database },
    secrets: [...(begun?.secrets ?? []), ...secrets],
  };
}

/** Resolves with what hasn't started. */
export async function rollBack(api: NamespaceApi, backups: Backups, rollback: Rollback): Promise<string[]> {
  const { database, secrets } = rollback;
  const { name } = database.metadata;
  const note = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: noteName(name) } };
  await api.kubectl(
    ['apply', '--server-side', '--filename=-'],
    JSON.stringify({ ...note, data: { rollback: JSON.stringify(rollback) } }),
  );
  const now = await api.find(DATABASE, name);
  if (now && now.metadata.uid !== database.metadata.uid) await assertOurs(api, rollback);
  else {
    await remove(api, rollback);
    await restoreVolumes(api, backups, rollback);
    await api.create(asNew(database));
  }
  await api.finish([database]);
  const present = await api.like([database]);
  for (const secret of secrets)
    await api.patch(keyOf(secret), { metadata: { ownerReferences: ownersOf(secret, present) } });
  const late = await api.waitUntilReady([database]);
  if (late.length === 0) await api.kubectl(['delete', keyOf(note)]);
  return late;
}

const claimsOf = (api: NamespaceApi, { database }: Rollback): Promise<KubeObject[]> =>
  api.list(CLAIM, `--selector=cnpg.io/cluster=${database.metadata.name}`);

const isFrom = (claim: KubeObject, { backup }: Rollback): boolean =>
  claim.metadata.annotations?.[RESTORED_FROM] === backup.id;

async function assertOurs(api: NamespaceApi, rollback: Rollback): Promise<void> {
  if ((await claimsOf(api, rollback)).some(claim => isFrom(claim, rollback))) return;
  throw new KfsError('refused', 'something has created the database again, without the restored volume', {
    next: `delete it, and run the same command again: kubectl delete ${keyOf(rollback.database)} --namespace=${api.name}`,
  });
}

/** The Secrets and the primary's volume lose their owner first, so that the password and today's data stay. */
async function remove(api: NamespaceApi, rollback: Rollback): Promise<void> {
  const { database, secrets } = rollback;
  for (const claim of await claimsOf(api, rollback))
    if (belongsTo(database)(claim) && isPrimaryOf(database.metadata.name, claim.metadata.labels))
      await retain(api, claim);
  for (const secret of secrets) await api.patch(keyOf(secret), { metadata: { ownerReferences: null } });
  await api.kubectl(['delete', keyOf(database), '--ignore-not-found']);
  await api.waitOrFail(
    'see what holds them up with kubectl describe, and run the same command again',
    async () =>
      (await api.list(`Pod,${CLAIM},Service,ServiceAccount,Role,RoleBinding,PodDisruptionBudget`))
        .filter(belongsTo(database))
        .map(object => `${keyOf(object)} to go`),
  );
}

async function restoreVolumes(api: NamespaceApi, backups: Backups, rollback: Rollback): Promise<void> {
  const done: string[] = [];
  for (const claim of await claimsOf(api, rollback)) {
    // An attempt with another backup may have restored another instance.
    if (!isFrom(claim, rollback)) await api.kubectl(['delete', keyOf(claim)]);
    else if (!(await api.find(VOLUME, claim.spec?.volumeName))?.metadata.labels?.['kfs/restore'])
      done.push(`${api.name}/${claim.metadata.name}`);
  }
  for (const claim of rollback.claims)
    if (!done.includes(claim)) await backups.restore(rollback.backup, claim);
}
