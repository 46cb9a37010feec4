/** Which of a namespace's former objects are created again, and in what form. */
import { z } from 'zod';

const texts = z.record(z.string(), z.string());
const fields = z.record(z.string(), z.any());

export const objectSchema = z.looseObject({
  apiVersion: z.string(),
  kind: z.string(),
  metadata: z.looseObject({
    name: z.string(),
    namespace: z.string().optional(),
    uid: z.string().optional(),
    resourceVersion: z.string().optional(),
    creationTimestamp: z.string().nullish(),
    deletionTimestamp: z.string().optional(),
    labels: texts.optional(),
    annotations: texts.optional(),
    ownerReferences: z
      .array(
        z.looseObject({
          apiVersion: z.string(),
          kind: z.string(),
          name: z.string(),
          uid: z.string(),
          controller: z.boolean().optional(),
        }),
      )
      .optional(),
    managedFields: z
      .array(z.looseObject({ manager: z.string().optional(), subresource: z.string().optional() }))
      .optional(),
  }),
  spec: fields.optional(),
  status: fields.optional(),
});

export type KubeObject = z.infer<typeof objectSchema>;

/** Flux takes over all fields of managers named `kubectl…`, and would then try to remove a PVC's `volumeName`. */
export const MANAGER = 'kfs-restore';

/** On a PVC: `trash`, `nowhere`, or the id of a backup. The script `restore-claim` sets it, too. */
export const RESTORED_FROM = 'kfs/restored-from';

const groupOf = (apiVersion: string): string => apiVersion.split('/').at(-2) ?? '';

/** As in `Secret` or `Deployment.apps`. */
export const typeOf = ({ apiVersion, kind }: Pick<KubeObject, 'apiVersion' | 'kind'>): string =>
  [kind, groupOf(apiVersion)].filter(Boolean).join('.');

/** Unique in a namespace, and an argument for kubectl. */
export const keyOf = (object: KubeObject): string => `${typeOf(object)}/${object.metadata.name}`;

export const CLAIM = 'PersistentVolumeClaim';
export const DATABASE = 'Cluster.postgresql.cnpg.io';
const RELEASE = 'HelmRelease.helm.toolkit.fluxcd.io';
const TOKEN = 'kubernetes.io/service-account-token';

export const isClaim = (object: KubeObject): boolean => typeOf(object) === CLAIM;

/** Their controller would create them again, but with other contents. */
export const holdsData = (object: KubeObject): boolean => ['Secret', 'ConfigMap'].includes(typeOf(object));

/** Creating it again would take a new snapshot under the old name. */
export const isSnapshot = (object: KubeObject): boolean =>
  typeOf(object) === 'VolumeSnapshot.snapshot.storage.k8s.io';

function hasEnded(object: KubeObject): boolean {
  if (typeOf(object) === 'Pod') return ['Succeeded', 'Failed'].includes(object.status?.phase);
  const conditions: { type: string; status: string }[] = object.status?.conditions ?? [];
  return (
    typeOf(object) === 'Job.batch' &&
    conditions.some(({ type, status }) => ['Complete', 'Failed'].includes(type) && status === 'True')
  );
}

/** Leaves out what a controller creates by itself, what mustn't run twice, and access that ended with the namespace. */
export function isWanted(object: KubeObject): boolean {
  const { ownerReferences = [], labels = {}, deletionTimestamp } = object.metadata;
  if (deletionTimestamp || hasEnded(object) || labels['kfs/account']) return false;
  if (keyOf(object) === 'ConfigMap/kube-root-ca.crt') return false;
  if (['Namespace', 'Lease.coordination.k8s.io'].includes(typeOf(object))) return false;
  if (typeOf(object) === 'Endpoints') return !labels['endpoints.kubernetes.io/managed-by'];
  if (isClaim(object)) return !ownerReferences.some(({ kind }) => kind === 'Pod');
  return holdsData(object) || !ownerReferences.some(({ controller }) => controller);
}

const without = <T>(record: Record<string, T> = {}, names: RegExp): Record<string, T> =>
  Object.fromEntries(Object.entries(record).filter(([name]) => !names.test(name)));

/** Without owners, because the garbage collector deletes an object whose owner's UID doesn't exist. */
export function asNew(object: KubeObject): KubeObject {
  const { status: _status, metadata, ...rest } = structuredClone(object);
  const { name, namespace, labels, annotations } = metadata;
  const fresh: KubeObject = { ...rest, metadata: { name, namespace, labels, annotations } };
  const spec = fresh.spec ?? {};
  if (isClaim(object)) fresh.metadata.annotations = without(annotations, /^(pv|volume)\..*kubernetes\.io\//);
  if (typeOf(object) === 'Pod') fresh.spec = without(spec, /^(nodeName|ephemeralContainers)$/);
  if (typeOf(object) === 'Job.batch' && !spec.manualSelector) {
    delete spec.selector;
    for (const meta of [fresh.metadata, spec.template.metadata])
      meta.labels = without(meta.labels, /controller-uid$/);
  }
  if (object.type === TOKEN) {
    delete fresh.data;
    fresh.metadata.annotations = without(annotations, /service-account\.uid$/);
  }
  return fresh;
}

/** For a Service whose ClusterIP has gone to another one. */
export const withNewAddress = (service: KubeObject): KubeObject => ({
  ...service,
  spec: without(service.spec, /^clusterIPs?$/),
});

/** An installer has created this Secret again, with another password. The exceptions change by themselves. */
export const differs = (former: KubeObject, now: KubeObject): boolean =>
  typeOf(former) === 'Secret' &&
  !former.metadata.ownerReferences &&
  ![TOKEN, 'helm.sh/release.v1'].includes(String(former.type)) &&
  JSON.stringify(former.data) !== JSON.stringify(now.data);

export const isUnfinished = ({ metadata }: KubeObject): boolean =>
  metadata.managedFields?.some(({ manager }) => manager === MANAGER) ?? false;

/** With the UIDs of today's owners. PVCs get none, because CloudNativePG adopts only those without an owner. */
export function ownersOf(former: KubeObject, present: Map<string, KubeObject>) {
  return (isClaim(former) ? [] : (former.metadata.ownerReferences ?? [])).flatMap(reference => {
    const uid = present.get(`${typeOf(reference)}/${reference.name}`)?.metadata.uid;
    return uid ? [{ ...reference, uid }] : [];
  });
}

/** Without them, Flux and Helm couldn't remove or change the fields that they have set. */
export const managersOf = (former: KubeObject) =>
  (former.metadata.managedFields ?? []).filter(({ subresource }) => subresource !== 'status');

/** Without its history, Flux would upgrade the release, and a chart may then generate new passwords. */
export const statusOf = (former: KubeObject): object | undefined =>
  typeOf(former) === RELEASE && former.status?.history
    ? without(former.status, /^(conditions|observedGeneration|lastAttemptedGeneration)$/)
    : undefined;

/** How many of its pods are ready, and how many should be. Undefined for the kinds that don't start. */
export function readinessOf(object: KubeObject): [ready: number, desired: number] | undefined {
  const { spec = {}, status = {}, metadata } = object;
  switch (typeOf(object)) {
    case 'Deployment.apps':
    case 'StatefulSet.apps':
      return [status.readyReplicas ?? 0, spec.replicas ?? 1];
    case 'DaemonSet.apps':
      return [status.numberReady ?? 0, status.observedGeneration ? status.desiredNumberScheduled : 1];
    case DATABASE:
      return [
        status.readyInstances ?? 0,
        metadata.annotations?.['cnpg.io/hibernation'] === 'on' ? 0 : spec.instances,
      ];
    case 'Pod':
      return [Number(['Running', 'Succeeded'].includes(status.phase)), 1];
    case CLAIM:
      return [Number(status.phase === 'Bound'), spec.volumeName ? 1 : 0];
    default:
      return undefined;
  }
}
