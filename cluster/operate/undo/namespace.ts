/** Brings a deleted namespace back. It only adds what is missing, so it's safe to repeat. */
import { KfsError } from '../../../base/errors.ts';
import type { Backups } from './backups.ts';
import { awaitTrashing, bind, restoredFrom, VOLUME } from './bind.ts';
import type { NamespaceApi } from './namespace-api.ts';
import {
  asNew,
  CLAIM,
  differs,
  holdsData,
  isClaim,
  isSnapshot,
  isWanted,
  type KubeObject,
  keyOf,
  readinessOf,
  typeOf,
} from './objects.ts';
import { chooseSource, precedes, type Source } from './source.ts';
import type { DeletedVolume, Trash } from './trash.ts';
import { planVolumes, type VolumePlan } from './volumes.ts';

export interface Means {
  api: NamespaceApi;
  trash: Trash;
  backups?: Backups | undefined;
  /** The plan's labels for the namespace. A site must lose its own before it can be deleted. */
  labels: Record<string, string>;
}

export interface NamespacePlan {
  source: Source;
  present?: KubeObject | undefined;
  /** All that should exist afterward, and those of them that don't yet. Neither has the PVCs. */
  wanted: KubeObject[];
  missing: KubeObject[];
  volumes: VolumePlan[];
  /** What can't come back, each with its reason. */
  losses: string[];
  /** Deleted volumes of PVCs that the source doesn't have. */
  others: DeletedVolume[];
  /** Flux would create empty PVCs meanwhile, or run today's commit on older data. */
  stopsFlux: boolean;
}

const isFluxRight = ({ metadata }: KubeObject): boolean => metadata.labels?.['kfs/gitops'] === 'rights';

/** Unless the namespace changes, its controller rests for half the pods' grace period: 15 minutes for a database. */
const awaitDeletion = (api: NamespaceApi): Promise<void> =>
  api.waitOrFail(
    `see what holds it up: kubectl describe namespace ${api.name}. Then run the same command again`,
    async () => {
      const ending = await api.find('Namespace', api.name);
      if (!ending?.metadata.deletionTimestamp) return [];
      const annotations = { 'kfs/awaited': new Date().toISOString() };
      // It may be gone by now.
      await api.patch(keyOf(ending), { metadata: { annotations } }).catch(() => {});
      return [`the deletion of ${api.name} to end`];
    },
  );

export async function planNamespace({ api, trash, backups }: Means, from?: string): Promise<NamespacePlan> {
  const { name } = api;
  await awaitDeletion(api);
  await awaitTrashing(api);
  const [present, contents] = await Promise.all([api.find('Namespace', name), trash.contents()]);
  const { tell } = api.session;
  const source = await chooseSource({ name, from, present, trash, contents, backups, tell });
  const successor = present?.metadata.uid === source.namespace.metadata.uid ? undefined : present;
  const objects = source.objects.filter(isWanted);
  const wanted = objects.filter(object => !isClaim(object) && !isSnapshot(object));
  const now = await api.like(objects);
  const missing = wanted.filter(object => !now.has(keyOf(object)));
  const volumes = await planVolumes(objects, {
    ...{ namespace: name, contents, backups },
    claims: await api.list(CLAIM),
    volumes: await api.list(VOLUME),
    usable: async () =>
      ((await backups?.list()) ?? []).filter(({ id, time }) => {
        if (source.kind === 'backup' && from !== undefined) return id === from;
        return source.kind === 'trash' ? time <= source.time : precedes(time, successor);
      }),
  });
  const isNew = (object: KubeObject) =>
    successor && now.has(keyOf(object)) && differs(object, now.get(keyOf(object))!);
  const names = source.objects.filter(isClaim).map(({ metadata }) => metadata.name);
  const hasWork = missing.length > 0 || volumes.some(({ from }) => from !== 'present');
  return {
    ...{ source, present, wanted, missing, volumes },
    losses: [
      ...objects
        .filter(object => isSnapshot(object) && !now.has(keyOf(object)))
        .map(object => `${keyOf(object)}: a deleted snapshot is erased at once`),
      ...wanted
        .filter(isNew)
        .map(object => `${keyOf(object)}: it exists with other contents. To get the old ones, delete it`),
    ],
    others: contents.volumes.filter(
      ({ claim }) => claim?.metadata.namespace === name && !names.includes(claim.metadata.name),
    ),
    stopsFlux:
      volumes.some(({ from }) => from === 'backup') || (hasWork && [...now.values()].some(isFluxRight)),
  };
}

/** An application that started without its volume would begin again from nothing. */
export function assertPossible({ volumes, source }: NamespacePlan, allowEmpty: boolean): void {
  const { name } = source.namespace.metadata;
  const having = (origin: string) =>
    volumes.flatMap(one => (one.from === origin ? [one.name] : [])).join(', ');
  if (having('conflict'))
    throw new KfsError('refused', `${name} has new PVCs in place of ${having('conflict')}`, {
      next: `delete them with their application, or delete the namespace again, which moves them to the trash. Then add --from ${source.id}`,
    });
  if (having('nowhere') && !allowEmpty)
    throw new KfsError('refused', `neither the trash nor a backup has ${having('nowhere')}`, {
      next: 'to restore the rest, and start with empty volumes there, add --allow-empty',
    });
}

/** Pods need these when they start. */
const SETTINGS = /^(ServiceAccount|Service|LimitRange|ResourceQuota|NetworkPolicy\..*|Role(Binding)?\..*)$/;

/** Resolves with what isn't back. */
export async function restoreNamespace(means: Means, plan: NamespacePlan): Promise<string[]> {
  const { api } = means;
  const { source, wanted, volumes } = plan;
  const create = (objects: KubeObject[]) => api.createMissing(objects.map(asNew));
  const rights = wanted.filter(isFluxRight);
  const rest = wanted.filter(object => !holdsData(object) && !isFluxRight(object));
  const claims = volumes.flatMap(({ claim }) => claim ?? []);

  await createNamespace(means, plan);
  const refused = await create(wanted.filter(holdsData));
  if (refused.length > 0) return [...refused, 'the volumes and workloads, which wait for these'];
  for (const volume of volumes) await restoreVolume(means, source, volume);
  api.session.tell('creating the objects');
  refused.push(...(await create(rest.filter(object => SETTINGS.test(typeOf(object))))));
  await restorePullSecrets(api, wanted);
  refused.push(...(await create(rest.filter(object => !SETTINGS.test(typeOf(object))))));
  await api.finish([...wanted, ...claims]);
  refused.push(...(await create(rights)));
  await api.finish(rights);

  const isExpected = (object: KubeObject) =>
    !refused.some(line => line.startsWith(`${keyOf(object)}:`)) &&
    (source.kind !== 'trash' || readinessOf(object)?.[0] !== 0);
  const late = await api.waitUntilReady([...wanted, ...claims].filter(isExpected));
  return [...plan.losses, ...refused, ...late];
}

async function createNamespace({ api, labels }: Means, { source, present }: NamespacePlan): Promise<void> {
  const { metadata, ...namespace } = asNew(source.namespace);
  const all = { ...metadata.labels, ...labels, ...present?.metadata.labels };
  if (!present) await api.create({ ...namespace, metadata: { ...metadata, labels: all } });
  else if (present.metadata.uid !== source.namespace.metadata.uid)
    await api.patch(keyOf(present), { metadata: { labels: all } });
  await api.finish([source.namespace]);
}

/** Kubernetes creates the ServiceAccount `default` by itself, without them. */
async function restorePullSecrets(api: NamespaceApi, wanted: KubeObject[]): Promise<void> {
  const key = 'ServiceAccount/default';
  const imagePullSecrets = wanted.find(object => keyOf(object) === key)?.imagePullSecrets;
  if (imagePullSecrets && !(await api.find('ServiceAccount', 'default'))?.imagePullSecrets)
    await api.patch(key, { imagePullSecrets });
}

async function restoreVolume(
  { api, trash, backups }: Means,
  source: Source,
  plan: VolumePlan,
): Promise<void> {
  const { name, claim } = plan;
  if (plan.from === 'present') return;
  api.session.tell(`restoring the PVC ${name}`);
  if (plan.from === 'backup') {
    const size = plan.backup.time <= source.time ? claim?.spec?.resources?.requests?.storage : undefined;
    await backups!.restore(plan.backup, `${api.name}/${name}`, size);
  } else if (plan.from === 'trash' || plan.from === 'kept')
    await bind(api, trash, { ...plan, claim: claim! });
  else if (claim) {
    const { volumeName: _volume, ...spec } = claim.spec ?? {};
    await api.create(restoredFrom({ ...asNew(claim), spec }, 'nowhere'));
  }
}
