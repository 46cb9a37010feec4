import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Use } from './feature.ts';
import { reservedBy } from './namespaces.ts';

const USES: Use[] = ['site', 'gitops', 'person'];
const permitted = (name: string, plan = {}) => USES.filter(use => !reservedBy(name, use, plan));

test('a namespace with keys or accounts of the cluster has no other use', () => {
  for (const name of ['kfs-people', 'kube-system', 'storage', 'flux-system', 'acme-system', 'cnpg-system'])
    assert.deepEqual(permitted(name), [], name);
});

test("the reader's own namespaces have every use, and the book's examples keep their sites", () => {
  assert.deepEqual(permitted('my-storage'), USES);
  assert.deepEqual(permitted('hello'), ['site', 'person']);
  assert.deepEqual(permitted('longhorn-system'), ['site', 'gitops']);
  assert.deepEqual(permitted('metrics', { metrics: {} }), ['site']);
});
