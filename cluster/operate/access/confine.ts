/** Prepares a namespace for somebody else: a quota, default limits, and the policies of `policy.yaml`. */
import { readFileSync } from 'node:fs';
import { z } from 'zod';
import { asList, getAll, type Kubectl, named } from '../../kubernetes/kubectl.ts';
import { quantity } from '../../kubernetes/quantity.ts';
import type { Plan } from '../../plan/plan.ts';
import { type AccessRequest, CONTAINER_MIB, DEFAULTS } from './request.ts';

/** The namespace of the people's ServiceAccounts, where they have no permissions themselves. */
export const PEOPLE = 'kfs-people';

const APPLY = [
  'apply',
  '--server-side',
  '--force-conflicts',
  '--field-manager=kfs-kubeconfig',
  '--filename=-',
];

const QUOTA = {
  'requests.cpu': DEFAULTS.cpu,
  'limits.memory': DEFAULTS.memory,
  'requests.storage': DEFAULTS.storage,
  persistentvolumeclaims: '10',
  pods: '20',
  services: '20',
  secrets: '100',
  configmaps: '100',
  // These would open ports in your network, and could ask for the ingress controller's address.
  'services.loadbalancers': '0',
  'services.nodeports': '0',
};

const CONTAINER = {
  type: 'Container',
  default: { memory: `${CONTAINER_MIB}Mi` },
  defaultRequest: { cpu: '25m', memory: '64Mi' },
};

/** A pod with a high priority could evict everybody else's. */
const NO_PRIORITY = {
  hard: { pods: '0' },
  scopeSelector: {
    matchExpressions: [
      {
        scopeName: 'PriorityClass',
        operator: 'In',
        values: ['system-cluster-critical', 'system-node-critical'],
      },
    ],
  },
};

const amounts = z.record(z.string(), z.string()).default({});
const metadata = z.object({ name: z.string(), annotations: amounts });
const quotaSchema = z.object({ spec: z.object({ hard: amounts }), status: z.object({ used: amounts }) });
const podSchema = z.object({
  metadata,
  spec: z.object({ containers: z.array(z.object({ resources: z.object({ limits: amounts }) })) }),
});

export interface Confined {
  quota: Record<string, string>;
  hosts: string[];
  warnings: string[];
}

/** The quota and the default limits keep what the administrator has set before. */
export async function confine(kubectl: Kubectl, plan: Plan, request: AccessRequest): Promise<Confined> {
  const { namespace } = request;
  const here = `--namespace=${namespace}`;
  const hosts = siteNamesIn(plan, namespace);
  const [before] = await getAll(kubectl, quotaSchema, 'resourcequotas', here, named('shared'));
  const limitRanges = await kubectl(['get', 'limitranges', here, '--output=name']);
  const inside = (kind: string, name: string, spec: object) => ({
    kind,
    metadata: { name, namespace },
    spec,
  });
  const marks = { labels: { 'kfs/shared': 'true' }, annotations: { 'kfs/hosts': hosts.join(' ') } };
  const objects = [
    { kind: 'Namespace', metadata: { name: PEOPLE } },
    { kind: 'Namespace', metadata: { name: namespace, ...marks } },
    ...(limitRanges ? [] : [inside('LimitRange', 'shared', { limits: [CONTAINER] })]),
    inside('ResourceQuota', 'shared', { hard: { ...(before?.spec.hard ?? QUOTA), ...request.quota } }),
    inside('ResourceQuota', 'shared-no-priority', NO_PRIORITY),
  ];
  await kubectl(APPLY, readFileSync(new URL('policy.yaml', import.meta.url), 'utf8'));
  await kubectl(APPLY, asList(objects.map(object => ({ apiVersion: 'v1', ...object }))));
  // Until the controller has counted, the API server refuses everything that the quota covers.
  const counted = ['wait', 'resourcequota/shared', here, '--for=jsonpath={.status.used}', '--timeout=2m'];
  const quota = quotaSchema.parse(JSON.parse(await kubectl([...counted, '--output=json'])));
  const pods = await getAll(kubectl, podSchema, 'pods', here);
  return { quota: quota.spec.hard, hosts, warnings: [...exceeded(quota), ...unlimited(pods)] };
}

function siteNamesIn({ applications, domain }: Plan, namespace: string): string[] {
  const domains = [domain, applications?.public?.domain].filter(Boolean);
  const sites = applications?.sites.filter(site => site.namespace === namespace) ?? [];
  return sites.flatMap(({ name }) => domains.map(one => `${name}.${one}`)).sort();
}

function exceeded({ spec, status }: z.infer<typeof quotaSchema>): string[] {
  return Object.entries(status.used)
    .filter(([name, used]) => name in spec.hard && quantity.parse(used) > quantity.parse(spec.hard[name]))
    .map(
      ([name, used]) =>
        `the namespace already uses ${used} of ${name}, and the quota is ${spec.hard[name]}. What exceeds it can't be created again`,
    );
}

function unlimited(pods: z.infer<typeof podSchema>[]): string[] {
  return pods
    .filter(({ spec }) => spec.containers.some(({ resources }) => !resources.limits.memory))
    .map(
      ({ metadata }) =>
        `the pod ${metadata.name} has no memory limit. Its replacement gets the default one, and must fit into the quota`,
    );
}

/** The policy knows a namespace's sites from an annotation, which a change of the plan doesn't reach. */
export async function outdatedHosts(kubectl: Kubectl, plan: Plan): Promise<string[]> {
  const shared = await getAll(kubectl, z.object({ metadata }), 'namespaces', '--selector=kfs/shared=true');
  return shared.flatMap(({ metadata: { name, annotations } }) => {
    const hosts = siteNamesIn(plan, name).join(' ');
    if (annotations['kfs/hosts'] === hosts) return [];
    return `the plan has other sites for ${name} now. Run: kubectl annotate --overwrite namespace ${name} kfs/hosts='${hosts}'`;
  });
}
