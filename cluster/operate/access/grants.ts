/**
 * Somebody else's access to one namespace. Each grant is a ServiceAccount with a name that is never used again, and one
 * token. Unlike a client certificate, the token becomes invalid when the account is deleted.
 */

import { randomBytes } from 'node:crypto';
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { KfsError } from '../../../base/errors.ts';
import { namesNear } from '../../../base/near.ts';
import { until } from '../../../base/until.ts';
import type { StatePaths } from '../../../runner/state.ts';
import { asList, getAll, type Kubectl } from '../../kubernetes/kubectl.ts';
import type { Plan } from '../../plan/plan.ts';
import { createKubeconfig, renderTokenKubeconfig } from '../kubeconfig.ts';
import { type Confined, confine, PEOPLE } from './confine.ts';
import { refuseOwnNamespace, refuseUnsafeNamespace, TOKEN_SECRET } from './obstacles.ts';
import { type AccessRequest, accountPrefix, isSamePerson } from './request.ts';

export interface Cluster {
  kubectl: Kubectl;
  paths: StatePaths;
  plan: Plan;
}

export interface Grant {
  person: string;
  namespace: string;
  account: string;
  /** Null if the command was interrupted before it had a token. */
  expires: string | null;
}

export interface Granted extends Grant, Confined {
  file: string;
  server: string;
  /** The accounts of the person's earlier kubeconfigs for this namespace. */
  replaced: string[];
}

/**
 * Together, these are `edit` as Kubernetes ships it. Charts extend `edit` itself, and whoever may create an object of
 * Flux, for example, acts with the permissions of Flux.
 */
const ROLES = ['view', 'system:aggregate-to-edit'];

const AT_HOME = `--namespace=${PEOPLE}`;

const accountSchema = z
  .object({
    metadata: z.object({ name: z.string(), annotations: z.record(z.string(), z.string()).default({}) }),
  })
  .transform(
    ({ metadata: { name, annotations } }): Grant => ({
      person: annotations['kfs/person'] ?? name,
      namespace: annotations['kfs/namespace'] ?? '',
      account: name,
      expires: annotations['kfs/expires'] ?? null,
    }),
  );

const tokenSchema = z.object({ status: z.object({ token: z.string(), expirationTimestamp: z.string() }) });

const defaultFile = ({ root }: StatePaths, account: string): string =>
  join(root, 'access', `${account}.kubeconfig`);

export const listGrants = (kubectl: Kubectl): Promise<Grant[]> =>
  getAll(kubectl, accountSchema, 'serviceaccounts', AT_HOME, '--selector=kfs/grant');

/** The person's earlier kubeconfig stays valid until the new one has worked. */
export async function grant(
  cluster: Cluster,
  request: AccessRequest,
  { server, file: named }: { server: string; file?: string },
): Promise<Granted> {
  const { kubectl, paths, plan } = cluster;
  const { person, namespace } = request;
  refuseOwnNamespace(plan, namespace);
  if (named && existsSync(named))
    throw new KfsError('refused', `${named} exists`, { next: 'name a new file, or none' });
  await refuseUnsafeNamespace(kubectl, namespace);
  const confined = await confine(kubectl, plan, request);
  const earlier = matching(await listGrants(kubectl), person, namespace);
  const made = await createAccount(kubectl, request);
  const file = named ?? defaultFile(paths, made.account);
  let isWritten = false;
  try {
    const { token, expires } = await issueToken(kubectl, made.account, request.seconds);
    createKubeconfig(file, renderTokenKubeconfig(paths, plan, server, { ...made, token }));
    isWritten = true;
    await kubectl(['create', '--filename=-'], asList(ROLES.map(role => binding(made, role))));
    await tryOut(kubectl, file);
    made.expires = expires;
  } catch (error) {
    if (isWritten) rmSync(file);
    // If this fails too, the list shows the account, and the next attempt replaces it.
    await remove(cluster, made).catch(() => {});
    throw error;
  }
  for (const one of earlier) await remove(cluster, one);
  return { ...made, ...confined, file, server, replaced: earlier.map(({ account }) => account) };
}

/** Without a namespace, all of the person's access. */
export async function revoke(cluster: Cluster, person: string, namespace?: string): Promise<Grant[]> {
  const all = await listGrants(cluster.kubectl);
  const found = matching(all, person, namespace);
  if (found.length === 0) {
    const others = all.map(one => one.person).filter(name => !isSamePerson(name, person));
    const [near] = namesNear(person, others);
    throw new KfsError('refused', `${person} has no access${namespace ? ` to ${namespace}` : ''}`, {
      next: `${near ? `did you mean ${near}? ` : ''}kfs kubeconfig --list shows who has`,
    });
  }
  for (const one of found) await remove(cluster, one);
  return found;
}

const matching = (grants: Grant[], person: string, namespace?: string): Grant[] =>
  grants.filter(one => isSamePerson(one.person, person) && one.namespace === (namespace ?? one.namespace));

export const unbind = (kubectl: Kubectl, account: string, namespace: string) =>
  kubectl(['delete', 'rolebindings', `--namespace=${namespace}`, `--selector=kfs/account=${account}`]);

/** The account goes last, so that the list shows a grant until nothing is left of it. */
async function remove({ kubectl, paths }: Cluster, { account, namespace }: Grant): Promise<void> {
  await unbind(kubectl, account, namespace);
  await kubectl(['delete', 'serviceaccount', account, AT_HOME, '--ignore-not-found']);
  rmSync(defaultFile(paths, account), { force: true });
}

/** The namespace owns the account, so that deleting the namespace ends the access too. */
async function createAccount(kubectl: Kubectl, { person, namespace }: AccessRequest): Promise<Grant> {
  const uid = await kubectl(['get', 'namespace', namespace, '--output=jsonpath={.metadata.uid}']);
  const metadata = {
    // On a cluster of 1.0.0, the policy for default accounts refuses `generateName`.
    name: accountPrefix(person) + randomBytes(4).toString('hex'),
    labels: { 'kfs/grant': 'true' },
    annotations: { 'kfs/person': person, 'kfs/namespace': namespace },
    ownerReferences: [{ apiVersion: 'v1', kind: 'Namespace', name: namespace, uid }],
  };
  const account = JSON.stringify({ apiVersion: 'v1', kind: 'ServiceAccount', metadata });
  return accountSchema.parse(
    JSON.parse(await kubectl(['create', AT_HOME, '--filename=-', '--output=json'], account)),
  );
}

async function issueToken(kubectl: Kubectl, account: string, seconds: number) {
  const options = [AT_HOME, `--duration=${seconds}s`, '--output=json'];
  const answer = await kubectl(['create', 'token', account, ...options]);
  const { token, expirationTimestamp: expires } = tokenSchema.parse(JSON.parse(answer)).status;
  await kubectl(['annotate', 'serviceaccount', account, AT_HOME, `kfs/expires=${expires}`]);
  return { token, expires };
}

const binding = ({ account, namespace }: Grant, role: string) => ({
  apiVersion: 'rbac.authorization.k8s.io/v1',
  kind: 'RoleBinding',
  metadata: { name: `${account}:${role}`, namespace, labels: { 'kfs/account': account } },
  roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: role },
  subjects: [{ kind: 'ServiceAccount', name: account, namespace: PEOPLE }],
});

/** Admission comes last, so the policy's refusal shows that the token, the bindings, and the policy are all in effect. */
async function tryOut(kubectl: Kubectl, file: string): Promise<void> {
  const metadata = { name: 'kfs-test', annotations: { 'kubernetes.io/service-account.name': 'default' } };
  const secret = JSON.stringify({ apiVersion: 'v1', kind: 'Secret', metadata, type: TOKEN_SECRET });
  const words = [`--kubeconfig=${file}`, 'create', '--filename=-', '--dry-run=server', '--validate=false'];
  let answer = '';
  const isRefused = async () => {
    answer = await kubectl(words, secret).catch((error: Error) => error.message);
    return answer.includes('shared-namespaces-issue-no-tokens');
  };
  if (await until(isRefused, { timeout: 30_000 })) return;
  throw new KfsError('check-failed', `the new kubeconfig failed its test, and was withdrawn: ${answer}`, {
    next: 'see whether the API is up (kfs health), and run the same command again',
  });
}
