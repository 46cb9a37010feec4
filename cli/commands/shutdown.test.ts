import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertFails, kfsIn } from '../../cluster/testing/kfs.ts';
import { unreachableState } from '../../cluster/testing/plan.ts';

test('a shutdown that reaches no machine fails', t => {
  assertFails(kfsIn(unreachableState(t).root)('shutdown'), 3, /the shutdown didn't reach any machine/);
});

test('a shutdown installs its unit where that is missing', t => {
  const stdout = kfsIn(unreachableState(t).root).ok('shutdown', '--dry-run');
  assert.match(stdout, /shutdown-unit +n1\n.*shutdown-all +workstation/);
});
