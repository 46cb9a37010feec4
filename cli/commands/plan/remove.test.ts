/** A machine that has run steps is in the cluster, and a cluster doesn't shrink to a single machine. */

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { assertFails, ownBook } from '../../../cluster/testing/kfs.ts';
import { ALL, planText, testPlan, WORKER } from '../../../cluster/testing/plan.ts';
import { fence, step } from '../../../runner/book/testing/books.ts';

const GREET = step('greet', 'echo "$KFS_MACHINE"', 'on="workstation" for="all"');

test('of a cluster of two, neither machine can be removed, unless it is only in the plan', t => {
  const { kfs } = ownBook(t, GREET, { 'state/cluster.yaml': planText(testPlan(ALL, WORKER)) });
  kfs.ok('run', 'greet');
  assertFails(
    kfs('plan', 'remove', 'n2'),
    3,
    /without n2, the cluster would have a single machine.*same names/s,
  );
  assert.match(kfs('plan', 'show').stdout, /^n2 /m);
  assert.equal(kfs('plan', 'remove', 'n2', '--plan-only').stdout, 'removed n2 from the plan\n');
});

test('a machine that the cluster still needs stays in the plan, and the same command removes it later', t => {
  const gone =
    fence('event="scale-gone" on="workstation"', 'test -e copied') + fence('check="scale-gone"', 'true');
  const { kfs, paths } = ownBook(t, `${GREET}\n${gone}`, {
    'content/book.yaml': 'hooks: { remove: scale-gone }',
    'state/cluster.yaml': planText(testPlan(ALL, WORKER, WORKER)),
  });
  kfs.ok('run', 'greet');

  assertFails(kfs('plan', 'remove', 'n3'), 1, /n3 stays in the plan/);
  assert.match(kfs('plan', 'show').stdout, /^n3 /m);
  writeFileSync(join(paths.work, 'copied'), '');
  kfs.ok('plan', 'remove', 'n3');
  assert.doesNotMatch(kfs('plan', 'show').stdout, /^n3 /m);
});
