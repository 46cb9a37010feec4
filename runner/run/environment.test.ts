import assert from 'node:assert/strict';
import { test } from 'node:test';
import { statePaths } from '../state.ts';
import { environmentsOf } from './environment.ts';
import { TEST_RULES, testPlan } from './testing/plan.ts';

test('steps with the same host and subject share one environment, and no others do', () => {
  const of = environmentsOf({ plan: testPlan(['etcd'], []), rules: TEST_RULES }, statePaths('/nowhere'));
  assert.equal(of({ on: 'all' }, 'n1'), of({ on: 'etcd' }, 'n1'));
  assert.equal(of({ on: 'all' }, 'n2').KFS_MACHINE, 'n2');
  assert.ok(of({ on: 'workstation' }, 'n1').KFS_PKI && !of({ on: 'all' }, 'n1').KFS_PKI);
});
