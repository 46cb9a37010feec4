import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parsePlan } from '../../plan/load.ts';
import { ONE } from '../../plan/testing/plans.ts';
import { type Rbac, refuseOwnNamespace, wideBinding } from './obstacles.ts';

const plan = parsePlan(ONE, 'cluster.yaml').plan!;

const ACCOUNT = { kind: 'ServiceAccount', name: 'app', namespace: 'blog' };

const binding = (namespace: string | undefined, subject: Rbac['subjects'][number] = ACCOUNT): Rbac => ({
  kind: namespace ? 'RoleBinding' : 'ClusterRoleBinding',
  metadata: { name: 'b', namespace },
  subjects: [subject],
  roleRef: { kind: 'Role', name: 'r' },
});

const role = (namespace: string, group: string, resource: string, verb: string): Rbac => ({
  kind: 'Role',
  metadata: { name: 'r', namespace },
  subjects: [],
  rules: [{ apiGroups: [group], resources: [resource], verbs: [verb] }],
});

test("the cluster's own namespaces aren't shared", () => {
  for (const name of ['default', 'kube-public', 'storage', 'front-door', 'flux-system', 'kfs-people'])
    assert.throws(() => refuseOwnNamespace(plan, name), /belongs to the cluster/);
  for (const name of ['blog', 'metrics', 'my-storage']) refuseOwnNamespace(plan, name);
  assert.throws(() => refuseOwnNamespace({ ...plan, metrics: { days: 30, gibibytes: 2 } }, 'metrics'));
});

test('an account with permissions elsewhere is found, however the binding names it', () => {
  const user = { kind: 'User', name: 'system:serviceaccount:blog:app' };
  const group = { kind: 'Group', name: 'system:serviceaccounts:blog' };
  for (const subject of [ACCOUNT, user, group]) {
    assert.match(wideBinding([binding(undefined, subject)], 'blog') ?? '', /in the whole cluster/);
    assert.match(wideBinding([binding('news', subject)], 'blog') ?? '', /in news/);
    assert.equal(wideBinding([binding(undefined, subject)], 'blo'), undefined);
  }
});

test('within the namespace, only a role that could lift the limits is an obstacle', () => {
  const found = (...rule: [string, string, string]) =>
    wideBinding(
      [
        role('news', '*', '*', '*'),
        role('blog', ...rule),
        binding('blog', { kind: 'ServiceAccount', name: 'app' }),
      ],
      'blog',
    );
  assert.match(found('*', '*', '*') ?? '', /change resourcequotas/);
  assert.match(found('rbac.authorization.k8s.io', 'rolebindings', 'create') ?? '', /change rolebindings/);
  assert.equal(found('*', '*', 'list'), undefined);
  assert.equal(found('postgresql.cnpg.io', '*', 'update'), undefined);
});
