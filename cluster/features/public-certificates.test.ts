import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parsePlan } from '../plan/load.ts';
import { publicSiteNames, siteNames } from '../plan/sites.ts';
import { LETS_ENCRYPT } from './public-certificates.ts';

const planWith = (fields: object, namespace = 'home') => `
name: home
domain: kfs.my-domain.net
network: { subnet: 10.0.0.0/24, router: 10.0.0.1, workstation: 10.0.0.2 }
api: { address: 10.0.0.10 }
machines:
  - { name: n1, mac: "52:54:00:00:00:01", address: 10.0.0.11, roles: [etcd, control, storage, node], disk: /dev/a, data: [/dev/b] }
applications:
  door: 10.0.0.200
  addresses: 10.0.0.201-10.0.0.219
  sites: [{ name: photos, namespace: ${namespace} }]
  public: ${JSON.stringify({ domain: 'home.my-domain.net', provider: 'desec', ...fields })}
`;

const parse = (fields: object, namespace?: string) => parsePlan(planWith(fields, namespace), 'cluster.yaml');

test("each site gets a second name, and the private CA's names stay as they are", () => {
  const plan = parse({}).plan!;
  assert.deepEqual(publicSiteNames(plan), ['front-door.home.my-domain.net', 'photos.home.my-domain.net']);
  assert.deepEqual(siteNames(plan), ['front-door.kfs.my-domain.net', 'photos.kfs.my-domain.net']);
  assert.equal(plan.applications?.public?.server, LETS_ENCRYPT);
});

for (const fields of [
  { domain: 'my-domain.net' },
  { domain: 'nokfs.my-domain.net' },
  { domain: 'home.lan', server: 'https://ca.lan:9000/acme/acme/directory' },
])
  test(`${JSON.stringify(fields)} is accepted`, () => assert.deepEqual(parse(fields).issues, []));

for (const [fields, said] of [
  [{ domain: '*.home.my-domain.net' }, /write `home.my-domain.net`/],
  [{ domain: 'https://home.my-domain.net.' }, /`home.my-domain.net`/],
  [{ domain: 'home.my-domain.net.' }, /`home.my-domain.net`/],
  [{ domain: 'home' }, /not a full DNS name/],
  [{ domain: 'kfs.my-domain.net' }, /within the cluster's domain/],
  [{ domain: 'sites.kfs.my-domain.net' }, /within the cluster's domain/],
  [{ domain: 'sites.home.arpa' }, /no public CA/],
  [{ domain: 'home.example.org' }, /no public CA/],
  [{ provider: 'Cloudflare' }, /in lowercase/],
  [{ provider: 'manual' }, /can't renew/],
  [{ server: 'http://ca.lan/directory' }, /isn't the URL/],
] as const)
  test(`${JSON.stringify(fields)} is refused`, () => {
    const { what, next } = parse(fields).issues[0]!;
    assert.match(`${what} ${next}`, said);
  });

test('no message repeats a pasted token', () => {
  const token = 'Zq8-pasted_by_mistake';
  for (const fields of [{ provider: token }, { server: `https://me:${token}@ca.lan/` }, { token }]) {
    const { issues } = parse(fields);
    assert.equal(issues.length, 1);
    assert.doesNotMatch(`${issues[0]!.what} ${issues[0]!.next}`, /pasted/);
  }
});

test("Traefik may not read the namespace with the provider's credentials", () => {
  assert.match(parse({}, 'acme-system').issues[0]!.what, /may not read it/);
});
