/** The command with the real book. Nothing runs, so no machine is contacted. */
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { test } from 'node:test';
import { ProcedureProgress } from '../../../cluster/operate/procedure/progress.ts';
import { FILL } from '../../../cluster/operate/restore/rebuild.ts';
import { FILLED, VERIFIED } from '../../../cluster/operate/restore/workstation.ts';
import { kfsIn } from '../../../cluster/testing/kfs.ts';
import { ALL, backup, testPlan, unreachableState } from '../../../cluster/testing/plan.ts';

test('a restore lists its stages, and erases no machine that is not named', t => {
  const paths = unreachableState(t, { ...testPlan(ALL), backup });
  new ProcedureProgress(paths, FILL).begin('1a2b3c4d').add(FILLED);
  const restore = (...words: string[]) => kfsIn(paths.root)('restore', 'everything', ...words);

  assert.match(restore('--new-keys', '--dry-run').stderr, /wasn't verified/);
  new ProcedureProgress(paths, FILL).add(VERIFIED);
  const { stdout } = restore('--new-keys', '--dry-run');
  assert.deepEqual(stdout.match(/^[A-Z].*:$/gm), [
    'Make sure that the old cluster is gone:',
    'Build an empty cluster:',
    'Restore the volumes and etcd:',
    'Create a new repository:',
    'Enable backups and alerts:',
    'Install the rest, such as the ingress controller:',
  ]);
  assert.match(restore().stderr, /--destroy n1/);
  assert.ok(!existsSync(paths.restoring));
});
