/** The command with the real book. No machine can be reached, so each attempt ends at its first step on a machine. */
import assert from 'node:assert/strict';
import { globSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { ProcedureProgress } from '../../../cluster/operate/procedure/progress.ts';
import { onAll } from '../../../cluster/testing/book.ts';
import { assertFails, kfsIn } from '../../../cluster/testing/kfs.ts';
import { ALL, testPlan, unreachableState } from '../../../cluster/testing/plan.ts';

/** An earlier attempt has done these cells. */
function stateAfter(t: TestContext, done: string[]) {
  const paths = unreachableState(t, testPlan(ALL, ALL, ALL, ['node']));
  new ProcedureProgress(paths, 'restore-etcd').begin().add(...done);
  return { root: paths.root, kfs: kfsIn(paths.root) };
}

test('a restore that had found all members down tests them again', t => {
  const { kfs } = stateAfter(t, onAll('restore-etcd-needed', 'restore-api-stop', 'restore-etcd-stop'));
  assertFails(
    kfs('restore', 'etcd'),
    1,
    /`restore-etcd-needed` for n\d.*this attempt has changed nothing.*kfs health/s,
  );
});

test('a restore that has rebuilt the members continues, and finishes without a worker that is down', t => {
  const { kfs } = stateAfter(t, [
    ...onAll('restore-etcd-needed', 'restore-api-stop', 'restore-etcd-stop', 'restore-etcd-members'),
    ...onAll('restore-etcd-start', 'restore-people', 'restore-flux', 'restore-api-start', 'restore-kubelets'),
    'restore-etcd-choose workstation',
    'restore-trash workstation',
    'restore-nodes workstation',
    'restore-ready workstation',
  ]);
  assert.match(kfs.ok('restore', 'etcd'), /n4 is down.*kfs run restore-kubelets --on n4/);
});

test('a dry run writes and deletes nothing', t => {
  const { root, kfs } = stateAfter(t, ['restore-etcd-needed n1']);
  const contents = () =>
    globSync('**', { cwd: root }).map(name => {
      const path = join(root, name);
      return statSync(path).isFile() ? `${name}: ${readFileSync(path, 'utf8')}` : name;
    });
  const before = contents();
  for (const line of ['restore etcd', 'renew', 'replace disk n2', 'replace login-key', 'shutdown']) {
    assert.match(kfs.ok(...line.split(' '), '--dry-run', `--record=${root}/records/run.json`), /Nothing ran/);
    assert.deepEqual(contents(), before, line);
  }
});
