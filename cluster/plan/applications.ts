/** Addresses for Services and the names of web sites: the plan's field `applications`. */
import { z } from 'zod';
import { formatRange, overlap, parseAddress, parseRange, parseSpan } from './addresses.ts';
import { address, label, span } from './fields.ts';
import { holders } from './holders.ts';
import { reservedBy } from './namespaces.ts';
import type { Plan } from './plan.ts';
import { publicDomain, publicDomainRule } from './public-domain.ts';
import type { Draft, Rule } from './rule.ts';

/** The front door's namespace, and the name of the site that it serves itself. */
export const DOOR = 'front-door';

const site = z.strictObject({
  name: label.describe("The first part of the site's name: `photos` for `https://photos.DOMAIN`."),
  namespace: label.describe(
    'The namespace with its route. The ingress controller can read all Secrets there.',
  ),
});

export const applications = z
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

const sitesOf = ({ applications }: Plan) =>
  applications ? [{ name: DOOR, namespace: DOOR }, ...applications.sites] : [];

/** Sorted, so that another order in the plan changes neither the certificate nor the door's pods. */
const sorted = (words: string[]): string[] => [...new Set(words)].sort();

const namesIn = (plan: Plan, domain: string | undefined): string[] =>
  domain ? sorted(sitesOf(plan).map(({ name }) => `${name}.${domain}`)) : [];

export const siteNames = (plan: Plan): string[] => namesIn(plan, plan.domain);

export const publicSiteNames = (plan: Plan): string[] => namesIn(plan, plan.applications?.public?.domain);

export const siteNamespaces = (plan: Plan): string[] =>
  sorted(sitesOf(plan).map(({ namespace }) => namespace));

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

const namespacesApart: Rule = ({ applications }) =>
  (applications?.sites ?? []).flatMap((site, index) => {
    const owner = reservedBy(site?.namespace, 'site');
    if (!owner) return [];
    const path = ['applications', 'sites', index, 'namespace'];
    const what = `the namespace ${site?.namespace} belongs to ${owner}, so the ingress controller may not read it`;
    return [{ path, what, next: "name a namespace of the site's own" }];
  });

export const applicationRules: Rule[] = [
  doorApart,
  rangeApart,
  namesApart,
  namespacesApart,
  publicDomainRule,
];
