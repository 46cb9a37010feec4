/** Gives a deleted PVC its own volume again. */
import { KfsError } from '../../../base/errors.ts';
import type { NamespaceApi } from './namespace-api.ts';
import { asNew, CLAIM, type KubeObject, RESTORED_FROM } from './objects.ts';
import { claimOf, type NotedVolume, type Trash, type TrashContents } from './trash.ts';

export const VOLUME = 'PersistentVolume';

export const restoredFrom = (claim: KubeObject, origin: string): KubeObject => ({
  ...claim,
  metadata: { ...claim.metadata, annotations: { ...claim.metadata.annotations, [RESTORED_FROM]: origin } },
});

/** The provisioner would trash a volume again if it came back before its PersistentVolume is gone. */
export const awaitTrashing = (api: NamespaceApi, only?: string): Promise<void> =>
  api.waitOrFail('see what holds it up: kubectl describe pv. Then run the same command again', async () => {
    const objects = await api.list(`${VOLUME},${CLAIM}`);
    const uids = objects.map(({ metadata }) => metadata.uid);
    return objects.flatMap(({ spec = {}, status }) => {
      const { namespace, name, uid } = spec.claimRef ?? {};
      const isLeaving = spec.persistentVolumeReclaimPolicy === 'Delete' && status?.phase !== 'Failed';
      const isReleased = namespace === api.name && name === (only ?? name) && uid && !uids.includes(uid);
      return isLeaving && isReleased ? [`the volume of ${name} to reach the trash`] : [];
    });
  });

/** The PersistentVolume comes first, so that an interruption leaves no volume without one. */
async function reserve(api: NamespaceApi, trash: Trash, name: string, volume: KubeObject, noted?: string) {
  const claimRef = { namespace: api.name, name };
  if (await api.find(VOLUME, volume.metadata.name))
    await api.patch(`${VOLUME}/${volume.metadata.name}`, {
      spec: { claimRef: { ...claimRef, uid: null, resourceVersion: null } },
    });
  else await api.create({ ...asNew(volume), spec: { ...volume.spec, claimRef } });
  if (noted) await trash.restore(noted);
}

export async function bind(
  api: NamespaceApi,
  trash: Trash,
  { claim, volume, noted }: { claim: KubeObject; volume: KubeObject; noted?: string | undefined },
): Promise<void> {
  await reserve(api, trash, claim.metadata.name, volume, noted);
  await api.create(restoredFrom(asNew(claim), 'trash'));
}

/** The newest deleted volume of this PVC, or the one that an interrupted command has reserved for `target`. */
export async function findDeleted(
  api: NamespaceApi,
  { volumes, notes }: TrashContents,
  name: string,
  target: string,
): Promise<NotedVolume | undefined> {
  const isIts = (one: { claim?: KubeObject }) => claimOf(one) === `${api.name}/${name}`;
  const reserved = (await api.list(VOLUME))
    .filter(({ spec }) => spec?.claimRef?.name === target && !spec.claimRef.uid)
    .map(({ metadata }) => metadata.name);
  const newest = volumes.findLast(isIts)?.name;
  return (
    notes.find(note => isIts(note) && reserved.includes(note.volume.metadata.name)) ??
    notes.find(note => note.name === newest)
  );
}

/** A PVC is replaced only under its own name, and only while no pod uses it. */
export async function assertReplaceable(api: NamespaceApi, name: string, target: string): Promise<void> {
  if (name !== target)
    throw new KfsError('refused', `the claim ${target} exists already`, { next: 'delete it first' });
  const pods = (await api.list('Pod'))
    .filter(({ spec }) =>
      spec?.volumes?.some(
        (one: { persistentVolumeClaim?: { claimName: string } }) =>
          one.persistentVolumeClaim?.claimName === name,
      ),
    )
    .map(({ metadata }) => metadata.name);
  if (pods.length > 0)
    throw new KfsError('refused', `pods use ${name}: ${pods.join(' ')}`, {
      next: 'stop the application first, and delete its pods',
    });
}

/** So that the volume outlives its PVC. */
export async function retain(api: NamespaceApi, { spec }: KubeObject): Promise<void> {
  if (!spec?.volumeName) return;
  await api.patch(`${VOLUME}/${spec.volumeName}`, { spec: { persistentVolumeReclaimPolicy: 'Retain' } });
  api.session.tell(`the former data stays in the volume ${spec.volumeName}`);
}

/** Under another name, the PVC has none of its labels and annotations. */
export async function undelete(
  api: NamespaceApi,
  trash: Trash,
  note: NotedVolume,
  target: string,
): Promise<void> {
  const isOwn = target === note.claim.metadata.name;
  const claim = isOwn ? note.claim : { ...note.claim, metadata: { name: target, namespace: api.name } };
  await reserve(api, trash, target, note.volume, note.name);
  const now = await api.find(CLAIM, target);
  // A pending PVC may have taken the reserved volume by now.
  if (now?.spec?.volumeName !== note.volume.metadata.name) {
    if (now) {
      await retain(api, now);
      await api.kubectl(['delete', CLAIM, target]);
    }
    await api.create(restoredFrom(asNew(claim), 'trash'));
  }
  await api.finish([claim]);
  const [left] = await api.waitUntilReady([claim], 2);
  if (left)
    throw new KfsError('step-failed', `${target} has its volume, but isn't bound`, {
      next: `see why: kubectl describe pvc ${target} --namespace=${api.name}`,
    });
}
