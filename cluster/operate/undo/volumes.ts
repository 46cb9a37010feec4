/** Decides where each PVC of a namespace gets its data from. */
import type { Backup, SavedVolume } from '../backup/catalog.ts';
import { type Backups, isPrimaryOf, primaryIn } from './backups.ts';
import { DATABASE, isClaim, type KubeObject, RESTORED_FROM, typeOf } from './objects.ts';
import type { TrashContents } from './trash.ts';

export type Origin =
  /** The PVC exists, with the right volume or with another one. */
  | { from: 'present' | 'conflict' }
  /** `kept`: the PersistentVolume has outlived its PVC. `noted` is its name in the trash. */
  | { from: 'trash' | 'kept'; volume: KubeObject; noted?: string | undefined }
  | { from: 'backup'; backup: Backup }
  /** It never had a volume, or its label kept it out of the backups. */
  | { from: 'empty' }
  | { from: 'nowhere' };

/** `claim` is missing if only a backup knows the PVC, and for a database as a whole. */
export type VolumePlan = Origin & { name: string; claim?: KubeObject | undefined };

export interface Stock {
  namespace: string;
  contents: TrashContents;
  /** Today's PVCs of the namespace, and all PersistentVolumes. */
  claims: KubeObject[];
  volumes: KubeObject[];
  /** The backups that may be used, the newest first. */
  usable(): Promise<Backup[]>;
  backups?: Pick<Backups, 'volumes'> | undefined;
}

const nameOf = (object: KubeObject): string => object.metadata.name;
const clusterOf = (claim: KubeObject): string | undefined => claim.metadata.labels?.['cnpg.io/cluster'];

export async function planVolumes(objects: KubeObject[], stock: Stock): Promise<VolumePlan[]> {
  const databases = objects.filter(object => typeOf(object) === DATABASE);
  const claims = objects.filter(isClaim);
  const plans: VolumePlan[] = [];
  for (const claim of claims)
    if (!databases.some(database => nameOf(database) === clusterOf(claim)))
      plans.push({ name: nameOf(claim), claim, ...(await originOf(claim, stock)) });
  for (const database of databases) plans.push(...(await planDatabase(database, claims, stock)));
  return plans;
}

async function originOf(claim: KubeObject, stock: Stock): Promise<Origin> {
  const now = stock.claims.find(one => nameOf(one) === nameOf(claim));
  if (now) return standingOf(now, [claim], stock);
  if (!claim.spec?.volumeName) return { from: 'empty' };
  const left = leftOf(claim, stock);
  if (left) return left;
  if (claim.metadata.labels?.['kfs/backup'] === 'no') return { from: 'empty' };
  const full = `${stock.namespace}/${nameOf(claim)}`;
  const found = await newestWith(stock, all => all.filter(one => one.saved && one.claim === full));
  return found ? { from: 'backup', backup: found.backup } : { from: 'nowhere' };
}

async function standingOf(now: KubeObject, former: KubeObject[], stock: Stock): Promise<Origin> {
  const restoredFrom = now.metadata.annotations?.[RESTORED_FROM];
  const volume = stock.volumes.find(one => nameOf(one) === now.spec?.volumeName);
  // The script `restore-claim` removes this label last.
  const backup =
    volume?.metadata.labels?.['kfs/restore'] && (await stock.usable()).find(({ id }) => id === restoredFrom);
  if (backup) return { from: 'backup', backup };
  const isSame = former.some(({ spec }) => !spec?.volumeName || spec.volumeName === now.spec?.volumeName);
  return { from: (isSame || restoredFrom) && !now.metadata.deletionTimestamp ? 'present' : 'conflict' };
}

/** The very volume that this PVC had. A later PVC of the same name may have been empty. */
function leftOf(claim: KubeObject, { contents, volumes, namespace }: Stock): Origin | undefined {
  const isIts = (volume?: KubeObject) => volume !== undefined && nameOf(volume) === claim.spec?.volumeName;
  const deleted = contents.volumes.findLast(({ volume }) => isIts(volume));
  if (deleted) return { from: 'trash', volume: deleted.volume!, noted: deleted.name };
  const volume = volumes.find(isIts);
  const reference = volume?.spec?.claimRef;
  if (!volume || (reference && (reference.namespace !== namespace || reference.name !== nameOf(claim))))
    return undefined;
  return { from: 'kept', volume, noted: contents.notes.find(note => isIts(note.volume))?.name };
}

async function newestWith<T>(stock: Stock, pick: (volumes: SavedVolume[]) => T[]) {
  for (const backup of await stock.usable()) {
    const found = pick(await stock.backups!.volumes(backup));
    if (found.length > 0) return { backup, found };
  }
  return undefined;
}

/** Only the primary comes back, and the operator clones the standbys from it. */
async function planDatabase(database: KubeObject, claims: KubeObject[], stock: Stock): Promise<VolumePlan[]> {
  const cluster = nameOf(database);
  // The notes are as new as the deletion, so they know of a failover after the copy of etcd.
  const noted = stock.contents.notes
    .map(({ claim }) => claim)
    .filter(({ metadata }) => metadata.ownerReferences?.some(({ uid }) => uid === database.metadata.uid));
  const known = [...claims.filter(claim => clusterOf(claim) === cluster), ...noted].sort(
    (a, b) => Number(a.metadata.resourceVersion) - Number(b.metadata.resourceVersion),
  );
  const latest = [...new Map(known.map(claim => [claim.spec?.volumeName, claim])).values()];
  const primaries = known.filter(one => latest.includes(one) && isPrimaryOf(cluster, one.metadata.labels));
  const instance = (claim?: KubeObject) => claim?.metadata.labels?.['cnpg.io/instanceName'];
  const primary = [
    ...new Map(
      primaries.filter(one => instance(one) === instance(primaries.at(-1))).map(one => [nameOf(one), one]),
    ).values(),
  ];

  const present: VolumePlan[] = [];
  for (const now of stock.claims.filter(one => clusterOf(one) === cluster))
    present.push({ name: nameOf(now), ...(await standingOf(now, known, stock)) });
  const back = present.filter(({ from }) => from !== 'conflict');
  if (present.length > 0 && back.length === 0) return present;
  const isAdopted = stock.claims.some(one => clusterOf(one) === cluster && one.metadata.ownerReferences);
  if (isAdopted || known.length === 0) return back;
  const orBack = (plan: VolumePlan) => back.find(({ name }) => name === plan.name) ?? plan;

  const left = primary.flatMap(claim => {
    const origin = leftOf(claim, stock);
    return origin ? [{ name: nameOf(claim), claim, ...origin }] : [];
  });
  if (left.length > 0 && left.length === primary.length) return left.map(orBack);
  const saved = await newestWith(stock, all => primaryIn(all, stock.namespace, cluster));
  if (!saved) return [{ name: primary[0] ? nameOf(primary[0]) : `${cluster} (a database)`, from: 'nowhere' }];
  return saved.found.map(full => orBack({ name: full.split('/')[1]!, from: 'backup', backup: saved.backup }));
}
