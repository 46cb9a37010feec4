import assert from 'node:assert/strict';
import { test } from 'node:test';
import { asNew, isWanted, type KubeObject, keyOf, ownersOf } from './objects.ts';
import { parseObjects } from './trash.ts';

const object = (apiVersion: string, kind: string, metadata = {}, rest = {}): KubeObject => ({
  ...{ apiVersion, kind, ...rest },
  metadata: { name: 'a', ...metadata },
});

const OWNER = {
  apiVersion: 'postgresql.cnpg.io/v1',
  kind: 'Cluster',
  name: 'a',
  uid: 'old',
  controller: true,
};
const OWNED = { ownerReferences: [OWNER] };

test("a controller's data comes back, but not its pods, a finished Job, or a second person's access", () => {
  const objects = [
    ...['Secret', 'PersistentVolumeClaim', 'Pod', 'Service'].map(kind => object('v1', kind, OWNED)),
    object('batch/v1', 'Job', {}, { status: { conditions: [{ type: 'Complete', status: 'True' }] } }),
    object('batch/v1', 'Job', { name: 'running' }),
    object('rbac.authorization.k8s.io/v1', 'RoleBinding', { labels: { 'kfs/account': 'ann' } }),
  ];
  assert.deepEqual(objects.filter(isWanted).map(keyOf), [
    'Secret/a',
    'PersistentVolumeClaim/a',
    'Job.batch/running',
  ]);
});

test('an object is created without its old owner, and then gets the new one, unless it is a PVC', () => {
  const secret = object('v1', 'Secret', { ...OWNED, uid: 'old' });
  assert.doesNotMatch(JSON.stringify(asNew(secret)), /old/);
  const owner = object(OWNER.apiVersion, OWNER.kind, { uid: 'new' });
  const present = new Map([[keyOf(owner), owner]]);
  assert.deepEqual(ownersOf(secret, present), [{ ...OWNER, uid: 'new' }]);
  assert.deepEqual(ownersOf(secret, new Map()), []);
  assert.deepEqual(ownersOf(object('v1', 'PersistentVolumeClaim', OWNED), present), []);
});

test('an error about the former objects quotes none of them', () => {
  assert.throws(
    () => parseObjects('[{ "data": hunter2'),
    (error: Error) => !error.message.includes('hunter2'),
  );
});
