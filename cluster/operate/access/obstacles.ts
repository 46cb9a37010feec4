/**
 * Whoever may create pods in a namespace can use each of its ServiceAccounts, and read each of its Secrets. So a namespace
 * can be shared only if these lead no further.
 */
import { z } from 'zod';
import { KfsError } from '../../../base/errors.ts';
import { getAll, type Kubectl, named } from '../../kubernetes/kubectl.ts';
import { reservedBy } from '../../plan/namespaces.ts';
import type { Plan } from '../../plan/plan.ts';

export const TOKEN_SECRET = 'kubernetes.io/service-account-token';

const words = z.array(z.string()).default([]);
const rule = z.object({ apiGroups: words, resources: words, verbs: words });
const subject = z.object({ kind: z.string(), name: z.string(), namespace: z.string().optional() });

/** A role, or a binding. */
const rbacSchema = z.object({
  kind: z.string(),
  metadata: z.object({ name: z.string(), namespace: z.string().optional() }),
  rules: z.array(rule).nullish(),
  subjects: z.array(subject).default([]),
  roleRef: z.object({ kind: z.string(), name: z.string() }).optional(),
});
export type Rbac = z.infer<typeof rbacSchema>;

const labeled = z.object({
  metadata: z.object({ name: z.string(), labels: z.record(z.string(), z.string()).default({}) }),
});

export function refuseOwnNamespace(plan: Plan, namespace: string): void {
  const owner = reservedBy(namespace, 'person', plan);
  if (owner) refuse(namespace, `it belongs to ${owner}`);
}

export async function refuseUnsafeNamespace(kubectl: Kubectl, namespace: string): Promise<void> {
  const obstacle = await obstacleIn(kubectl, namespace);
  if (obstacle) refuse(namespace, obstacle);
}

/** A chart, a label, or Flux may have come after the person. */
export async function nowUnsafe(kubectl: Kubectl, namespaces: string[]): Promise<string[]> {
  const warnings = [];
  for (const namespace of new Set(namespaces)) {
    const obstacle = await obstacleIn(kubectl, namespace);
    if (obstacle) warnings.push(`the namespace ${namespace} is no longer safe to share: ${obstacle}`);
  }
  return warnings;
}

async function obstacleIn(kubectl: Kubectl, namespace: string): Promise<string | undefined> {
  const [found] = await getAll(kubectl, labeled, 'namespaces', named(namespace));
  if (found?.metadata.labels['pod-security.kubernetes.io/enforce'] === 'privileged')
    return 'it allows privileged pods, which can take over a machine';
  const kinds = 'roles,rolebindings,clusterroles,clusterrolebindings';
  const wide = wideBinding(await getAll(kubectl, rbacSchema, kinds, '--all-namespaces'), namespace);
  if (wide) return wide;
  const tokens = [`--namespace=${namespace}`, `--field-selector=type=${TOKEN_SECRET}`];
  const [token] = (await kubectl(['get', 'secrets', ...tokens, '--output=name'])).split('\n');
  return token ? `${token} holds a token that never expires` : undefined;
}

function refuse(namespace: string, reason: string): never {
  throw new KfsError('refused', `the namespace ${namespace} can't be shared: ${reason}`, {
    next: 'name another namespace. A new one is created for you',
  });
}

/** Describes a binding that gives the namespace's pods more than the person may have. */
export function wideBinding(objects: Rbac[], namespace: string): string | undefined {
  for (const { kind, metadata, subjects, roleRef } of objects) {
    if (!subjects.some(one => isOf(namespace, { namespace: metadata.namespace, ...one }))) continue;
    const gives = `the ${kind} ${metadata.name} gives its pods`;
    if (metadata.namespace !== namespace)
      return `${gives} permissions in ${metadata.namespace ?? 'the whole cluster'}`;
    const role = objects.find(
      one =>
        one.kind === roleRef?.kind &&
        one.metadata.name === roleRef.name &&
        (one.metadata.namespace ?? namespace) === namespace,
    );
    const limit = role?.rules?.map(changedLimit).find(Boolean);
    if (limit) return `${gives} the permission to change ${limit}`;
  }
  return undefined;
}

function isOf(namespace: string, { kind, name, namespace: home }: z.infer<typeof subject>): boolean {
  if (kind === 'ServiceAccount') return home === namespace;
  return (
    name === `system:serviceaccounts:${namespace}` || name.startsWith(`system:serviceaccount:${namespace}:`)
  );
}

/** The objects that confine the person, each with its API group. */
const LIMITS = {
  resourcequotas: '',
  limitranges: '',
  namespaces: '',
  roles: 'rbac.authorization.k8s.io',
  rolebindings: 'rbac.authorization.k8s.io',
  httproutes: 'gateway.networking.k8s.io',
  grpcroutes: 'gateway.networking.k8s.io',
};

function changedLimit({ apiGroups, resources, verbs }: z.infer<typeof rule>): string | undefined {
  if (verbs.every(verb => ['get', 'list', 'watch'].includes(verb))) return undefined;
  const covers = (list: string[], word: string) => list.includes(word) || list.includes('*');
  return Object.entries(LIMITS).find(
    ([name, group]) => covers(apiGroups, group) && covers(resources, name),
  )?.[0];
}
