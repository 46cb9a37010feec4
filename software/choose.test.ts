import assert from 'node:assert/strict';
import { test } from 'node:test';
import { choose } from './choose.ts';
import { loadComponents } from './component.ts';

const all = loadComponents();
const names = (chosen: typeof all) => chosen.map(({ name }) => name);

test('what is optional is made only when it is named', () => {
  const optional = names(all.filter(component => component.optional));
  assert.deepEqual(optional, [
    'age',
    'cloudnative-pg',
    'csi-sanity',
    'databases',
    'flux',
    'gateway-conformance',
    'git-server',
    'helm',
    'keepalived',
    'knot',
    'kube-state-metrics',
    'kubernetes-e2e',
    'lego',
    'metallb',
    'miniflux',
    'nfs',
    'node-exporter',
    'ntfy',
    'pebble',
    'rest-server',
    'restic',
    'traefik',
    'victoria-logs',
    'victoria-metrics',
  ]);
  const unasked = names(choose(all, []));
  assert.deepEqual(
    unasked,
    names(all).filter(name => !optional.includes(name)),
  );
  assert.deepEqual(names(choose(all, ['kubernetes-e2e', 'etcd'])), ['etcd', 'kubernetes-e2e']);
});
