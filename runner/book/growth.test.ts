import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Role } from '../../cluster/plan/plan.ts';
import { CLUSTER_VARIABLES, followsMachines } from '../../cluster/plan/variables.ts';
import { testPlan } from '../run/testing/book.ts';

const ALL: Role[] = ['etcd', 'control', 'storage', 'node'];

test('exactly the variables that two more machines change are known to grow', () => {
  const [one, three] = [testPlan(ALL), testPlan(ALL, ALL, ALL)];
  assert.deepEqual(
    CLUSTER_VARIABLES.filter(({ name }) => followsMachines(name)).map(({ name }) => name),
    CLUSTER_VARIABLES.filter(({ value }) => value(one) !== value(three)).map(({ name }) => name),
  );
});
