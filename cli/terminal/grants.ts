/** What `kfs kubeconfig` says about other people's access. */
import type { Grant, Granted } from '../../cluster/operate/access/grants.ts';
import { paint } from '../context.ts';
import { table } from './table.ts';

const warning = (text: string): string => `${paint('yellow', 'warning:')} ${text}`;

const toTheMinute = (time: string): string => `${time.slice(0, 10)} ${time.slice(11, 16)} UTC`;

export function describeGranted(granted: Granted, isLab: boolean): string {
  const { person, namespace, expires, quota, hosts, file, replaced, warnings } = granted;
  const amount = (name: string) => quota[name] ?? 'unlimited';
  return [
    `${person} may use the namespace ${namespace} until ${toTheMinute(expires!)}.`,
    `  quota  ${amount('requests.cpu')} CPU, ${amount('limits.memory')} of memory, ${amount('requests.storage')} of volumes`,
    `  sites  ${hosts.join(', ') || 'none in the plan'}`,
    `  file   ${file}`,
    'The file is a password. Hand it over privately, and delete your copy.',
    ...(isLab ? ["A lab's API is reachable only from this computer."] : []),
    ...(replaced.length > 0 ? ['The earlier file no longer works.'] : []),
    ...warnings.map(warning),
  ].join('\n');
}

export function describeGrants(grants: Grant[], warnings: string[]): string {
  const rows = grants.map(one => [one.person, one.namespace, until(one.expires), one.account]);
  const list = table([['PERSON', 'NAMESPACE', 'EXPIRES', 'ACCOUNT'], ...rows]).trimEnd();
  return [rows.length > 0 ? list : 'You have given nobody access.', ...warnings.map(warning)].join('\n');
}

function until(expires: string | null): string {
  if (expires === null) return 'unfinished';
  return `${toTheMinute(expires)}${Date.parse(expires) < Date.now() ? ' (expired)' : ''}`;
}

export function describeRevoked(revoked: Grant[]): string {
  const namespaces = [...new Set(revoked.map(({ namespace }) => namespace))];
  return [
    `${revoked[0]!.person} no longer has access to ${namespaces.join(', ')}.`,
    'Workloads, data, and the quota remain, and so does a session that is open in a pod. To see them:',
    ...namespaces.map(namespace => `  kubectl get all,ingresses,pvc,secrets --namespace=${namespace}`),
  ].join('\n');
}
