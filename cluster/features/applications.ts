/** Addresses for Services and the names of web sites: the plan's field `applications`. */

import { z } from 'zod';
import { link, patient, urgent } from '../observe/health/alert-kind.ts';
import { formatRange, overlap, parseAddress, parseRange, parseSpan } from '../plan/addresses.ts';
import { type Feature, type FeatureRule, variable } from '../plan/feature.ts';
import { address, label, span } from '../plan/fields.ts';
import { holders } from '../plan/holders.ts';
import type { Draft, Rule } from '../plan/rule.ts';
import { DOOR, siteNames, siteNamespaces, sitePairs } from '../plan/sites.ts';
import { publicDomain } from './public-certificates.ts';

const site = z.strictObject({
  name: label.describe("The first part of the site's name: `photos` for `https://photos.DOMAIN`."),
  namespace: label.describe(
    'The namespace with its route. The ingress controller can read all Secrets there.',
  ),
});

const applications = z
  .strictObject({
    door: address.describe('The address of all web sites: a free one in the subnet.'),
    addresses: span.describe(
      'Free addresses in the subnet for other Services of the type LoadBalancer, such as `192.168.1.201-192.168.1.219`.',
    ),
    sites: z.array(site).default([]).describe('The web sites.'),
    public: publicDomain,
  })
  .optional()
  .describe('Your own applications. Without this field, the steps of their chapter have nothing to do.');

/** The other rules for addresses let a router be the workstation, so they don't compare these with the door. */
const doorApart: Rule = ({ applications, network }) => {
  const door = applications?.door;
  const holder = (['router', 'workstation'] as const).find(who => door && network?.[who] === door);
  if (!holder) return [];
  const what = `the Gateway has ${door}, and so has the ${holder}`;
  return [{ path: ['applications', 'door'], what, next: FREE }];
};

const FREE = "choose addresses that no device has, outside the router's DHCP range";

function problemOfRange(draft: Draft): string | undefined {
  const [range, subnet] = [parseSpan(draft.applications?.addresses), parseRange(draft.network?.subnet)];
  if (!range || !subnet) return undefined;
  if (range.first <= subnet.first || range.last >= subnet.last)
    return `isn't between the first and the last address of ${formatRange(subnet)}`;
  const devices = parseSpan(draft.network?.devices);
  if (devices && overlap(devices, range)) return 'overlaps the range for other devices';
  const { reservations = [], dns = [], time = [] } = draft.network ?? {};
  const taken = [
    ...holders(draft),
    ...reservations.map(one => ({
      words: one?.name ?? 'a reservation',
      address: parseAddress(one?.address),
    })),
    ...[...dns, ...time].map(text => ({ words: `the server ${text}`, address: parseAddress(text) })),
  ].find(({ address = -1 }) => address >= range.first && address <= range.last);
  return taken && `contains the address of ${taken.words}`;
}

const rangeApart: Rule = draft => {
  const problem = problemOfRange(draft);
  if (!problem) return [];
  const what = `the range for Services, ${draft.applications?.addresses}, ${problem}`;
  return [{ path: ['applications', 'addresses'], what, next: FREE }];
};

/** With the name of another server in its certificate, the door could pose as that server. */
const namesApart: Rule = ({ applications, machines = [], api, domain }) => {
  const owners = new Map<string | undefined, string>([
    ...machines.map(machine => [machine?.name, 'a machine'] as const),
    [api?.name === undefined ? 'api' : api.name.replace(`.${domain}`, ''), 'the API'],
    ['registry', 'the registry'],
    ['workstation', 'the workstation'],
    [DOOR, 'the Gateway itself'],
  ]);
  return (applications?.sites ?? []).flatMap((site, index) => {
    const owner = site?.name && owners.get(site.name);
    owners.set(site?.name, 'another site');
    if (!owner) return [];
    const path = ['applications', 'sites', index, 'name'];
    return [{ path, what: `${site.name} is the name of ${owner}`, next: 'give the site another name' }];
  });
};

const namespacesApart: FeatureRule = ({ applications }, reservedBy) =>
  (applications?.sites ?? []).flatMap((site, index) => {
    const owner = reservedBy(site?.namespace, 'site');
    if (!owner) return [];
    const path = ['applications', 'sites', index, 'namespace'];
    const what = `the namespace ${site?.namespace} belongs to ${owner}, so the ingress controller may not read it`;
    return [{ path, what, next: "name a namespace of the site's own" }];
  });

const PAGE = link('Ingress and the Gateway API', 'living-with-it/applications-door');

declare module '../plan/plan.ts' {
  interface FeatureSchemas {
    applications: typeof applications;
  }
}

export const applicationsFeature: Feature = {
  field: 'applications',
  schema: applications,
  advice: {
    cluster: 'a cluster with addresses for applications',
    next: 'add `applications` to the plan, or run `kfs lab applications`',
    lines:
      'applications:\n  door: 192.168.1.200\n  addresses: 192.168.1.201-192.168.1.219\n  sites: [{ name: hello, namespace: hello }, { name: news, namespace: news }]\n',
  },
  lessons: Object.fromEntries(
    ['hello', 'news', 'feeds'].map(name => [
      `applications.sites.${name}`,
      {
        cluster: `a cluster with the lessons' site ${name}`,
        next: 'add it to `applications.sites`',
        lines: `applications:\n  sites: [{ name: ${name}, namespace: ${name} }]\n`,
      },
    ]),
  ),
  need: () => ({ everyNode: 150, oneNode: 50 }),
  rules: [doorApart, rangeApart, namesApart, namespacesApart],
  variables: [
    variable(
      'KFS_DOOR_ADDRESS',
      'the address of all web sites; empty without applications',
      plan => plan.applications?.door ?? '',
    ),
    variable(
      'KFS_BALANCER_ADDRESSES',
      'the first and the last address for other Services of the type LoadBalancer, with a hyphen between them',
      plan => plan.applications?.addresses ?? '',
    ),
    variable(
      'KFS_SITES',
      "the full names of the web sites, including the Gateway's own, a list",
      plan => siteNames(plan).join(' '),
      'sites',
    ),
    variable(
      'KFS_SITE_NAMESPACES',
      'their namespaces, each once, a list',
      plan => siteNamespaces(plan).join(' '),
      'sites',
    ),
    variable(
      'KFS_SITE_PAIRS',
      'each site as `NAMESPACE/NAME`, a list',
      plan => sitePairs(plan).join(' '),
      'sites',
    ),
  ],
  namespaces: [
    { names: /^metallb-system$/, owner: 'the cluster', permits: [] },
    { names: /^front-door$/, owner: 'the cluster', permits: ['site'] },
    { names: /^(hello|news)$/, owner: "the book's steps", permits: ['site', 'person'] },
  ],
  alerts: {
    sites: patient(
      "The sites' certificate expires soon, because nothing has switched to the next one.",
      'kubectl get cronjobs,pods --namespace=front-door',
      PAGE,
    ),
    websites: urgent(
      "A site of the plan is gone, or doesn't respond. The message names the next action for each.",
      'kubectl get httproutes,ingresses,pods --all-namespaces',
      PAGE,
    ),
  },
};
