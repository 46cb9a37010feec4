import assert from 'node:assert/strict';
import { test } from 'node:test';
import { labelOf, listOf, valueAt } from './plan-edits.ts';

test('a list is typed as words, and no words mean no field', () => {
  assert.deepEqual(listOf(' 10.0.0.1, 10.0.0.2 '), ['10.0.0.1', '10.0.0.2']);
  assert.equal(listOf('  '), null);
});

test('a value is found by its path, or is not there', () => {
  assert.equal(valueAt({ machines: [{ name: 'a' }] }, ['machines', 0, 'name']), 'a');
  assert.equal(valueAt({ machines: [] }, ['machines', 0, 'name']), undefined);
  assert.equal(valueAt({ name: 'a' }, ['name', 'b']), undefined);
});

test('a component is labeled as its makers spell it', () => {
  assert.deepEqual(
    ['etcd', 'csi_rbd', 'local_path_provisioner', 'metallb'].map(name => labelOf(['versions', name])),
    ['etcd', 'CSI driver for RBD', 'local-path-provisioner', 'MetalLB'],
  );
});
