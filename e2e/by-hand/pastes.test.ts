import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CLUSTER_RULES } from '../../cluster/plan/for-runner.ts';
import type { Plan, Role } from '../../cluster/plan/plan.ts';
import { everythingDone } from '../../cluster/testing/finished.ts';
import { testPlan } from '../../cluster/testing/plan.ts';
import { compileBook } from '../../runner/book/compile.ts';
import { Cells } from '../../runner/run/cells/derive.ts';
import { History } from '../../runner/run/cells/history.ts';
import { Book, keyOf } from '../../runner/run/cells/subjects.ts';
import { inputsOf } from '../../runner/run/environment.ts';
import { CHECKOUT, statePaths } from '../../runner/state.ts';
import { pastesAfterAdding, pastesOf } from './pastes.ts';

const ALL: Role[] = ['etcd', 'control', 'storage', 'node'];
const [ONE, THREE] = [testPlan(ALL), testPlan(ALL, ALL, ALL)];
const FOUR = testPlan(ALL, ALL, ALL, ['storage', 'node']);
const manifest = await compileBook(CHECKOUT);

/** The steps that change something, and that the runner would run after the plan has grown. */
function leftForRunner(before: Plan, now: Plan): string[] {
  const history = new History(everythingDone(new Book(manifest, before, CLUSTER_RULES), before));
  const book = new Book(manifest, now, CLUSTER_RULES);
  return new Cells({
    book,
    history,
    inputs: inputsOf({ plan: now, rules: CLUSTER_RULES }, statePaths('/nowhere')),
  })
    .all()
    .filter(({ step, status }) => !['done', 'skipped'].includes(status) && book.step(step)!.kind === 'step')
    .map(keyOf);
}

for (const [added, before, now] of [
  ['two machines', ONE, THREE],
  ['a fourth machine', THREE, FOUR],
] as const) {
  const pastes = pastesAfterAdding(manifest.steps, before, now);

  test(`after adding ${added}, the reader pastes every step that the runner would run`, () => {
    const pasted = pastes.map(({ step, subject }) => keyOf({ step: step.id, subject }));
    const left = leftForRunner(before, now);
    assert.ok(left.length > 0);
    assert.deepEqual(
      left.filter(cell => !pasted.includes(cell)),
      [],
    );
  });

  test(`after adding ${added}, the reader erases only disks of the added machines`, () => {
    assert.deepEqual(
      [...new Set(pastes.filter(({ step }) => step.destroys).map(({ subject }) => subject))],
      now.machines.slice(before.machines.length).map(({ name }) => name),
    );
  });
}

test('of several ways, the reader takes one', () => {
  const chosen = pastesOf(manifest.steps, ONE).flatMap(({ step }) => (step.either ? [step.id] : []));
  assert.deepEqual(chosen, [
    'software-build',
    'trust-copies-rehearsed',
    'proof-promises',
    'proof-examples-keep',
  ]);
});
