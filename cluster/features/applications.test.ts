import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parsePlan } from '../plan/load.ts';
import { nextMachines } from '../plan/next-machines.ts';
import { siteNames, siteNamespaces } from '../plan/sites.ts';

const PLAN = `
name: home
network: { subnet: 10.0.0.0/24, router: 10.0.0.1, workstation: 10.0.0.2, dns: [10.0.0.53], devices: 10.0.0.100-10.0.0.199,
  reservations: [{ name: printer, mac: "52:54:00:00:00:05", address: 10.0.0.5 }] }
api: { address: 10.0.0.10 }
machines:
  - { name: n1, mac: "52:54:00:00:00:01", address: 10.0.0.11, roles: [etcd, control, storage, node], disk: /dev/a,
      data: [/dev/b], power: lab }
`;

const parse = (fields: object) => {
  const applications = { door: '10.0.0.200', addresses: '10.0.0.201-10.0.0.219', ...fields };
  return parsePlan(`${PLAN}applications: ${JSON.stringify(applications)}\n`, 'cluster.yaml');
};
const sites = (...pairs: string[]) => ({
  sites: pairs.map(pair => ({ name: pair.split('/')[1], namespace: pair.split('/')[0] })),
});

test('the door has a site of its own, and the order of the others changes nothing', () => {
  const plan = parse(sites('home/photos', 'home/books')).plan!;
  assert.deepEqual(
    siteNames(plan),
    ['books', 'front-door', 'photos'].map(name => `${name}.kfs.home.arpa`),
  );
  assert.deepEqual(siteNamespaces(plan), ['front-door', 'home']);
  assert.deepEqual(siteNames(parsePlan(PLAN, 'cluster.yaml').plan!), []);
});

test('a new machine gets none of these addresses', () => {
  const plan = parse({ door: '10.0.0.12', addresses: '10.0.0.13-10.0.0.20' }).plan!;
  assert.equal(nextMachines(plan, [{}])[0]!.address, '10.0.0.21');
});

for (const [fields, what] of [
  [{ door: '10.0.1.200' }, /Gateway .* outside the subnet/],
  [{ door: '10.0.0.1' }, /and so has the router/],
  [{ door: '10.0.0.10' }, /API .* the address of the Gateway/],
  [{ door: '10.0.0.11' }, /and so has the Gateway/],
  [{ door: '10.0.0.5' }, /reservation .* the Gateway/],
  [{ door: '10.0.0.150' }, /other devices.* the Gateway/],
  [{ addresses: '10.0.0.200-10.0.0.219' }, /contains the address of the Gateway/],
  [{ addresses: '10.0.0.201-10.0.0.255' }, /isn't between the first and the last/],
  [{ addresses: '10.0.0.90-10.0.0.100' }, /overlaps the range for other devices/],
  [{ addresses: '10.0.0.11-10.0.0.20' }, /contains the address of n1/],
  [{ addresses: '10.0.0.4-10.0.0.6' }, /contains the address of printer/],
  [{ addresses: '10.0.0.50-10.0.0.60' }, /the server 10.0.0.53/],
  [{ addresses: '10.0.0.208/28' }, /isn't a first and a last address/],
  [sites('home/api'), /the name of the API/],
  [sites('home/registry'), /the name of the registry/],
  [sites('home/n1'), /the name of a machine/],
  [sites('one/photos', 'two/photos'), /the name of another site/],
  [sites('home/photos.example.org'), /not a DNS label/],
  [sites('kube-system/photos'), /belongs to the cluster/],
] as const)
  test(`${JSON.stringify(fields)} is refused`, () => assert.match(parse(fields).issues[0]!.what, what));
