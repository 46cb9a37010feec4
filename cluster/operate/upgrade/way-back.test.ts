import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ONE } from '../../plan/testing/plans.ts';
import { VERSIONS } from '../../plan/versions.ts';
import { begun, planWith, versionsBefore } from './way-back.ts';

const kubernetes = { component: 'kubernetes', from: '1.36.8', to: '1.37.1' };
const etcd = { component: 'etcd', from: '3.6.17', to: '3.7.4' };

const PLAN = `# mine\n${ONE}`;

test('an upgrade that continues another one keeps the first versions as its way back', () => {
  const later = [{ ...kubernetes, from: '1.37.1', to: '1.37.3' }];
  assert.deepEqual(begun({ changes: [kubernetes, etcd], finished: false }, later).changes, [
    { ...kubernetes, to: '1.37.3' },
    etcd,
  ]);
  assert.deepEqual(begun({ changes: [kubernetes, etcd], finished: true }, later).changes, later);
});

test('Kubernetes goes back even if a new minor version of etcd must stay', () => {
  const last = { changes: [kubernetes, etcd], finished: false };
  const { before, staying } = versionsBefore(last, { kubernetes: ['1.37.1'], etcd: ['3.7.4'] });
  assert.deepEqual(before, { kubernetes: '1.36.8', etcd: '3.7.4' });
  assert.equal(staying.length, 1);
  assert.equal(versionsBefore(last, { etcd: ['3.6.17'] }).before.etcd, '3.6.17');
  assert.throws(() => versionsBefore(undefined, {}), /nothing to roll back/);
});

test("the plan names a version only if it isn't the book's, and keeps its comments", () => {
  const pinned = planWith(PLAN, { kubernetes: '1.36.8', etcd: VERSIONS.etcd }, 'cluster.yaml');
  assert.equal(pinned.plan.versions.kubernetes, '1.36.8');
  assert.ok(pinned.text.startsWith('# mine') && !pinned.text.includes(VERSIONS.etcd));
  for (const text of [pinned.text, `${PLAN}versions: { kubernetes: 1.36.8 }\n`]) {
    const free = planWith(text, { kubernetes: VERSIONS.kubernetes }, 'cluster.yaml');
    assert.deepEqual(free.plan.versions, VERSIONS);
    assert.doesNotMatch(free.text, /kubernetes/);
  }
});

test('a rollback can name a version that the first edition wrote into all plans', () => {
  const { text, plan } = planWith(PLAN, { kubernetes: '1.37.2' }, 'cluster.yaml');
  assert.equal(plan.versions.kubernetes, '1.37.2');
  assert.match(text, /^format: 2$/m);
});
