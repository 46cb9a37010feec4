import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertNoSkip, assertWayDown, changesTo } from './versions.ts';

const change = (component: string, from: string, to: string) => [{ component, from, to }];

test('each installed version that differs from the wanted one is a change', () => {
  const installed = { kubernetes: ['1.36.8', '1.37.3', '1.36.8'], etcd: ['3.7.4'], coredns: [] };
  assert.deepEqual(
    changesTo({ kubernetes: '1.37.3', etcd: '3.7.4', coredns: '1.15.0' }, installed),
    change('kubernetes', '1.36.8', '1.37.3'),
  );
});

test('a skipped minor version is refused in both directions, with the one between', () => {
  assert.throws(() => assertNoSkip(change('kubernetes', '1.9.1', '1.11.0')), { next: /go to 1\.10 first/ });
  assert.throws(() => assertNoSkip(change('kubernetes', '1.37.3', '1.35.4')), { next: /go to 1\.36 first/ });
  assert.throws(() => assertNoSkip(change('etcd', '3.7.4', '4.7.0')), /would skip/);
  assertNoSkip([...change('kubernetes', '1.36.8', '1.37.0'), ...change('coredns', '1.12.0', '1.15.0')]);
});

test('etcd and containerd go down only by patches', () => {
  assert.throws(() => assertWayDown(change('etcd', '3.7.4', '3.6.17')), { next: /keep etcd at 3\.7\.4/ });
  assert.throws(() => assertWayDown(change('containerd', '2.4.3', '2.3.7')), /isn't safe/);
  assertWayDown([...change('etcd', '3.7.4', '3.7.2'), ...change('kubernetes', '1.37.3', '1.36.8')]);
});
