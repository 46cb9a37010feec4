import assert from 'node:assert/strict';
import { test } from 'node:test';
import { catalogue } from '../pki/catalogue.ts';
import { parsePlan } from '../plan/load.ts';
import { sitePairs } from '../plan/sites.ts';
import { ONE } from '../plan/testing/plans.ts';

const door = (sites: string) =>
  `applications: { door: 192.0.2.200, addresses: 192.0.2.201-192.0.2.219, sites: [${sites}] }\n`;
const SITE = door('');
const parsed = (fields: string) => parsePlan(`${ONE}${fields}\n`, 'cluster.yaml');

test('the field has defaults, and only with it does the collector get a certificate', () => {
  const { plan, issues } = parsed(`${SITE}metrics: { days: 7 }`);
  assert.deepEqual(issues, []);
  assert.deepEqual(plan?.metrics, { days: 7, gibibytes: 2 });
  const certified = (fields: string) =>
    catalogue(parsed(fields).plan!).some(({ file }) => file === 'cluster/collector');
  assert.deepEqual([certified(SITE), certified(`${SITE}metrics: {}`)], [false, true]);
});

test('the field brings its site, which a plan may also list', () => {
  const sites = (fields: string) => sitePairs(parsed(fields).plan!);
  const both = ['front-door/front-door', 'metrics/metrics'];
  assert.deepEqual(sites(SITE), both.slice(0, 1));
  assert.deepEqual(sites(`${SITE}metrics: {}`), both);
  assert.deepEqual(sites(`${door('{ name: metrics, namespace: metrics }')}metrics: {}`), both);
  const { issues } = parsePlan(`${ONE.replace('n1', 'metrics')}${SITE}metrics: {}`, 'cluster.yaml');
  assert.deepEqual(issues[0]?.path, ['machines', 0, 'name']);
});

for (const [mistake, fields, next] of [
  ['no ingress controller', 'metrics: {}', /add `applications`/],
  ['another namespace', `${door('{ name: metrics, namespace: graphs }')}metrics: {}`, /another name/],
  ['days with a unit', `${SITE}metrics: { days: 30d }`, /a number, such as `30`/],
  ['no days', `${SITE}metrics: { days: 0 }`, /such as `30`/],
  ['a size with a unit', `${SITE}metrics: { gibibytes: 2Gi }`, /a number, such as `2`/],
] as const)
  test(`${mistake}: one issue says what to write`, () => {
    const { issues } = parsed(fields);
    assert.equal(issues.length, 1);
    assert.match(issues[0]!.next, next);
  });
