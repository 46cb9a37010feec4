import assert from 'node:assert/strict';
import { test } from 'node:test';
import { METRICS_DEFAULTS } from '../../features/metrics.ts';
import { assess } from './assess.ts';
import { wellCluster } from './testing/seen.ts';

function linksOf(isPlanned: boolean, ...tests: string[]): string[] | undefined {
  const seen = wellCluster();
  seen.machines.get('n2')!.status.value!.push(...tests.map(name => ({ name, ok: true, text: '' })));
  const plan = { ...seen.plan, domain: 'home.test', metrics: isPlanned ? METRICS_DEFAULTS : undefined };
  return assess({ ...seen, plan }).history?.map(({ url }) => url);
}

test('each link appears once a machine sends to its server', () => {
  assert.equal(linksOf(true), undefined);
  assert.deepEqual(linksOf(true, 'metrics'), ['https://metrics.home.test/vmui/#/dashboards']);
  assert.equal(linksOf(true, 'metrics', 'logs')?.[1], 'https://metrics.home.test/select/vmui/');
});

test("a reader's own test of that name makes no link", () => {
  assert.equal(linksOf(false, 'metrics', 'logs'), undefined);
});
