import assert from 'node:assert/strict';
import { test } from 'node:test';
import { statePaths } from '../../../runner/state.ts';
import { ALL, testPlan } from '../../testing/plan.ts';
import { TraceRun } from './run.ts';

const cluster = {
  paths: statePaths('/nonexistent'),
  plan: testPlan(ALL),
  machine: () => assert.fail('no machine may be asked'),
};

test('no service of a real machine is stopped', () => {
  assert.throws(
    () => new TraceRun(cluster, { timeoutMs: 1000, stop: 'kubelet' }),
    /only the lab stops services/,
  );
});

test('before the book has set up kubectl, the trace says how to get a cluster', () => {
  assert.throws(() => new TraceRun(cluster, { timeoutMs: 1000 }), {
    message: 'there is no cluster to trace yet',
    next: /--route see-it-work/,
  });
});
