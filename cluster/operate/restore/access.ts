/** The step `restore-people` has deleted other people's accounts. Their RoleBindings still say whose these were. */
import { z } from 'zod';
import type { StatePaths } from '../../../runner/state.ts';
import { bookKubectl, getAll, hasKubectl } from '../../kubernetes/kubectl.ts';
import { listGrants, unbind } from '../access/grants.ts';

const bindingSchema = z
  .object({ metadata: z.object({ namespace: z.string(), labels: z.object({ 'kfs/account': z.string() }) }) })
  .transform(({ metadata }) => ({ namespace: metadata.namespace, account: metadata.labels['kfs/account'] }));

/** Deletes those bindings, and returns a line for each account. */
export async function clearEndedAccess(paths: StatePaths): Promise<string[]> {
  if (!hasKubectl(paths)) return [];
  const kubectl = bookKubectl(paths);
  const selection = ['--all-namespaces', '--selector=kfs/account'];
  const bindings = await getAll(kubectl, bindingSchema, 'rolebindings', ...selection);
  const valid = (await listGrants(kubectl)).map(({ account }) => account);
  const ended = new Map(
    bindings.filter(one => !valid.includes(one.account)).map(one => [one.account, one.namespace]),
  );
  for (const [account, namespace] of ended) await unbind(kubectl, account, namespace);
  return [...ended].map(
    ([account, namespace]) =>
      `The access of ${account} has ended. Unless you had revoked it, give it again: kfs kubeconfig --for NAME --namespace ${namespace}`,
  );
}
