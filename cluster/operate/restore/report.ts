/** Which claims and workloads of a backup work again. */
import { z } from 'zod';
import type { SavedVolume } from '../backup/catalog.ts';

const metadata = z.object({
  namespace: z.string(),
  name: z.string(),
  creationTimestamp: z.coerce.date().optional(),
  ownerReferences: z.array(z.object({ kind: z.string(), name: z.string() })).default([]),
});

const container = z.object({
  ready: z.boolean(),
  image: z.string().default(''),
  state: z.object({
    running: z.object({ startedAt: z.coerce.date() }).optional(),
    waiting: z.object({ reason: z.string().optional() }).optional(),
  }),
});

/** The fields of pods, claims, and workloads that matter here. */
const objectSchema = z.object({
  kind: z.string(),
  metadata,
  spec: z.object({
    replicas: z.number().optional(),
    instances: z.number().optional(),
    volumeName: z.string().optional(),
    volumes: z
      .array(z.object({ persistentVolumeClaim: z.object({ claimName: z.string() }).optional() }))
      .default([]),
  }),
  status: z
    .object({
      phase: z.string().optional(),
      desiredNumberScheduled: z.number().optional(),
      containerStatuses: z.array(container).default([]),
      initContainerStatuses: z.array(container).default([]),
      conditions: z
        .array(z.object({ type: z.string(), status: z.string(), message: z.string().optional() }))
        .default([]),
    })
    .prefault({}),
});

type ClusterObject = z.infer<typeof objectSchema>;

export const KINDS = 'persistentvolumeclaims,pods,replicasets,deployments,statefulsets,daemonsets';
/** CloudNativePG's kind `Cluster`, which exists only if that operator is installed. */
export const DATABASES = 'clusters.postgresql.cnpg.io';
const WORKLOADS = ['Deployment', 'StatefulSet', 'DaemonSet', 'Cluster'];

export const isWorkload = ({ kind }: { kind: string }): boolean => WORKLOADS.includes(kind);

export interface Outcome {
  kind: string;
  /** `NAMESPACE/NAME` */
  name: string;
  back: boolean;
  detail: string;
  /** The backup lacks it or one of its claims, so waiting doesn't help. */
  unsaved?: true;
  /** The reader has excluded this claim, so it has an empty volume, with which its pods can start. */
  empty?: true;
  /** It isn't back, but that follows from the reader's mark `kfs/backup=no`, or from a rehearsal's isolation. */
  excused?: true;
}

export interface Restored {
  volumes: SavedVolume[];
  /** The paths that the backup has, but that couldn't be copied. */
  lost: string[];
  /** The time of the backup. Its etcd reports older containers as running until the kubelets correct it. */
  since: Date;
  /** Only in a rehearsal: the one registry that its lab can reach, as `HOST:PORT`. */
  onlyRegistry?: string;
}

const nameOf = ({ metadata }: ClusterObject): string => `${metadata.namespace}/${metadata.name}`;

/** `listing` is what `kubectl get` prints for `KINDS` as JSON. The claims come first. */
export function outcomesOf(listing: string, restored: Restored): Outcome[] {
  const { items } = z.object({ items: z.array(objectSchema) }).parse(JSON.parse(listing));
  const claims = items
    .filter(one => one.kind === 'PersistentVolumeClaim' && hadVolume(one, restored))
    .map(one => claimOutcome(one, restored));
  const lost = restored.volumes
    .filter(({ claim }) => claim && !claims.some(({ name }) => name === claim))
    .map(({ claim, waived }) => gone(claim!, "etcd's snapshot lacks it", excusedIf(waived)));
  const unsaved = claims.filter(claim => claim.unsaved);
  const others = restored.lost.filter(file => !restored.volumes.some(one => one.claim && isIn(one, file)));
  if (others.length > 0)
    lost.push({ kind: 'files', name: 'of no claim', back: false, detail: lossInWords(others) });
  const workloads = items
    .filter(isWorkload)
    .map(one => workloadOutcome(one, podsOf(one, items), unsaved, restored));
  return [...claims, ...lost, ...workloads];
}

const gone = (name: string, detail: string, more: Partial<Outcome> = {}): Outcome => ({
  kind: 'claim',
  name,
  back: false,
  detail,
  ...more,
});

const excusedIf = (condition: boolean | undefined) => (condition ? { excused: true as const } : {});

/** A claim that was still pending at the time of the backup, or didn't exist yet, had no data to lose. */
const hadVolume = (claim: ClusterObject, { volumes, since }: Restored): boolean =>
  volumes.some(volume => volume.claim === nameOf(claim)) ||
  (claim.spec.volumeName !== undefined && (claim.metadata.creationTimestamp ?? since) <= since);

const isIn = ({ path }: SavedVolume, file: string): boolean => `${file}/`.startsWith(`${path}/`);

const lossInWords = (files: string[]): string =>
  `files are lost: ${files.slice(0, 3).join(', ')}${files.length > 3 ? `, and ${files.length - 3} more` : ''}`;

function claimOutcome(claim: ClusterObject, { volumes, lost }: Restored): Outcome {
  const name = nameOf(claim);
  const saved = volumes.find(volume => volume.claim === name);
  if (saved?.excluded)
    return gone(name, "it's empty: its label kfs/backup=no excluded it", { empty: true, excused: true });
  if (!saved?.path || (saved.waived && !saved.saved && !saved.partly))
    return gone(name, "it isn't in the backup", { unsaved: true, ...excusedIf(saved?.waived) });
  if (!saved.saved) return gone(name, `the backup has failed to save ${saved.partly ? 'all of ' : ''}it`);
  const files = lost.filter(file => isIn(saved, file)).map(file => file.slice(saved.path!.length) || '/');
  if (files.length > 0) return gone(name, lossInWords(files));
  if (claim.status.phase !== 'Bound') return gone(name, `it's ${claim.status.phase}`);
  return { kind: 'claim', name, back: true, detail: `${saved.size} of class ${saved.class}` };
}

function podsOf(owner: ClusterObject, items: ClusterObject[]): ClusterObject[] {
  return items
    .filter(({ metadata }) => metadata.namespace === owner.metadata.namespace)
    .filter(({ metadata }) =>
      metadata.ownerReferences.some(({ kind, name }) => kind === owner.kind && name === owner.metadata.name),
    )
    .flatMap(child => (child.kind === 'Pod' ? [child] : podsOf(child, items)));
}

function workloadOutcome(
  workload: ClusterObject,
  pods: ClusterObject[],
  unsaved: Outcome[],
  { since, onlyRegistry }: Restored,
): Outcome {
  const isReady = ({ status: { containerStatuses } }: ClusterObject) =>
    containerStatuses.length > 0 &&
    containerStatuses.every(({ ready, state }) => ready && state.running && state.running.startedAt >= since);
  const wanted =
    workload.spec.replicas ?? workload.spec.instances ?? workload.status.desiredNumberScheduled ?? 0;
  const ready = pods.filter(isReady).length;
  const outcome = { kind: workload.kind, name: nameOf(workload), back: ready >= wanted };
  const count = `${ready} of ${wanted} ready`;
  if (outcome.back) return { ...outcome, detail: count };
  const needed = unsaved.filter(({ name }) => pods.flatMap(claimsOf).includes(name));
  const missing = needed.find(({ excused }) => !excused) ?? needed[0];
  if (missing) {
    const detail = `${count}: it needs the claim ${missing.name}`;
    return { ...outcome, detail, unsaved: true, ...excusedIf(missing.excused) };
  }
  const waiting = pods.filter(pod => !isReady(pod));
  const reason = waiting.flatMap(reasonsOf)[0];
  const isCutOff =
    onlyRegistry !== undefined &&
    waiting.length > 0 &&
    waiting.every(pod => pullsFromOutside(pod, onlyRegistry));
  return { ...outcome, detail: reason ? `${count}: ${reason}` : count, ...excusedIf(isCutOff) };
}

const containersOf = ({ status }: ClusterObject) => [
  ...status.initContainerStatuses,
  ...status.containerStatuses,
];

const pullsFromOutside = (pod: ClusterObject, registry: string): boolean => {
  const unpulled = containersOf(pod).filter(({ state }) =>
    ['ErrImagePull', 'ImagePullBackOff'].includes(state.waiting?.reason ?? ''),
  );
  return unpulled.length > 0 && unpulled.every(({ image }) => !image.startsWith(`${registry}/`));
};

const claimsOf = ({ metadata, spec }: ClusterObject): string[] =>
  spec.volumes.flatMap(({ persistentVolumeClaim: claim }) =>
    claim ? `${metadata.namespace}/${claim.claimName}` : [],
  );

const reasonsOf = (pod: ClusterObject): string[] => [
  ...containersOf(pod).flatMap(({ state }) => state.waiting?.reason ?? []),
  ...pod.status.conditions.flatMap(({ type, message }) => (type === 'PodScheduled' && message) || []),
];

/** What makes the restore a failure. */
export const missingIn = (outcomes: Outcome[]): Outcome[] =>
  outcomes.filter(({ back, excused }) => !back && !excused);
