import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ALL, testPlan } from '../testing/plan.ts';
import { CLUSTER_VARIABLES, followsMachines } from './variables.ts';

test('exactly the variables that two more machines change are known to grow', () => {
  const [one, three] = [testPlan(ALL), testPlan(ALL, ALL, ALL)];
  assert.deepEqual(
    CLUSTER_VARIABLES.filter(({ name }) => followsMachines(name)).map(({ name }) => name),
    CLUSTER_VARIABLES.filter(({ value }) => value(one) !== value(three)).map(({ name }) => name),
  );
});
