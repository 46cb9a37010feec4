import assert from 'node:assert/strict';
import { test } from 'node:test';
import { statePaths } from '../../runner/state.ts';
import { CLUSTER_RULES } from './for-runner.ts';

test('a check depends on the plan, the keys, and the files of the mirror that it names', () => {
  const files = CLUSTER_RULES.filesOfCheck!('cmp "$KFS_PKI"/a/key "$KFS_PLAN"; ls mirror', statePaths('/s'));
  assert.deepEqual(files, ['/s/pki/a/key', '/s/cluster.yaml', '/s/mirror']);
});
