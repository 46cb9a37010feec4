/** The namespace of a trace. Each trace has its own, and removes those that killed traces have left. */
import { randomBytes } from 'node:crypto';
import { z } from 'zod';
import type { Api } from '../../kubernetes/api.ts';

const NAMESPACES = '/api/v1/namespaces';
const [LABEL, OWNER] = ['app.kubernetes.io/managed-by', 'kfs-trace'];
const OURS = /^kfs-trace-[0-9a-f]{6}$/;

export const LONGEST_TRACE_MS = 10 * 60_000;
/** No trace that is still running can have a namespace of this age. */
const ABANDONED_MS = LONGEST_TRACE_MS + 5 * 60_000;

const list = z.object({
  items: z.array(z.object({ metadata: z.object({ name: z.string(), creationTimestamp: z.string() }) })),
});

export const newNamespace = (): string => `${OWNER}-${randomBytes(3).toString('hex')}`;

/** No signal interrupts this request, because the namespace could then appear after its removal. */
export async function createNamespace(api: Api, name: string): Promise<void> {
  const labels = { [LABEL]: OWNER, 'pod-security.kubernetes.io/enforce': 'restricted' };
  await api.send('POST', NAMESPACES, { body: { metadata: { name, labels } } });
}

/** Adds a default-deny policy, and the ServiceAccount for which the first pod would otherwise have to wait. */
export async function furnishNamespace(api: Api, name: string, signal: AbortSignal): Promise<void> {
  const policy = { metadata: { name: 'nobody' }, spec: { podSelector: {}, policyTypes: ['Ingress'] } };
  const account = { metadata: { name: 'default' } };
  await Promise.all([
    api.send('POST', `/apis/networking.k8s.io/v1/namespaces/${name}/networkpolicies`, {
      body: policy,
      signal,
    }),
    api.send('POST', `${NAMESPACES}/${name}/serviceaccounts`, { body: account, allow: 409, signal }),
  ]);
}

/** Kubernetes deletes the contents in the background. */
export async function removeNamespace(api: Pick<Api, 'send'>, name: string): Promise<void> {
  await api.send('DELETE', `${NAMESPACES}/${name}`, { allow: 404 });
}

export async function removeAbandoned(api: Pick<Api, 'send'>, signal?: AbortSignal): Promise<void> {
  const selector = encodeURIComponent(`${LABEL}=${OWNER}`);
  const { value, date } = await api.send('GET', `${NAMESPACES}?labelSelector=${selector}`, { signal });
  for (const { name, creationTimestamp } of list.parse(value).items.map(({ metadata }) => metadata))
    if (OURS.test(name) && date - Date.parse(creationTimestamp) > ABANDONED_MS)
      await removeNamespace(api, name);
}
