/** The real book's procedures, without machines. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { manifest } from '../../testing/book.ts';
import { ALL, testPlan } from '../../testing/plan.ts';
import { Simulation } from '../../testing/simulation.ts';
import { preconditions, startingOver } from './preconditions.ts';
import { stepsOf, unsaved } from './run.ts';
import { operatorOf } from './testing/operator.ts';

const commit = 'restore-etcd-members';

test('wherever a restore of etcd fails, the next attempt starts over unless all members are rebuilt', async () => {
  const operator = operatorOf(new Simulation(manifest, testPlan(ALL, ALL, ALL)));
  const [steps, progress] = [stepsOf(operator, 'restore-etcd'), unsaved()];
  const attempt = () => startingOver(operator, steps, progress, { commit });
  for (const id of steps.filter(one => one.startsWith('restore-'))) {
    operator.failing = id;
    assert.equal((await attempt().run())?.cell?.step, id);
    const isPast = steps.indexOf(id) > steps.indexOf(commit);
    assert.equal(attempt().cells()[0]?.step, isPast ? id : steps[0]);
  }
});

test('members that two attempts have rebuilt from two copies never add up to all', () => {
  const operator = operatorOf(new Simulation(manifest, testPlan(ALL, ALL, ALL)));
  const progress = unsaved();
  const first = () =>
    startingOver(operator, stepsOf(operator, 'restore-etcd'), progress, { commit }).cells()[0];
  progress.add(`${commit} n1`);
  first();
  progress.add(`${commit} n2`, `${commit} n3`);
  first();
  assert.ok(!progress.has(`${commit} n2`));
});

test("a test that outlived Ctrl-C doesn't count for the next attempt", async () => {
  const operator = operatorOf(new Simulation(manifest, testPlan(ALL)));
  const step = 'restore-etcd-needed';
  const { run } = operator;
  const left = await run({ what: [step] }, 'force');
  operator.run = async () => {
    operator.run = run;
    return left;
  };
  operator.failing = step;
  const obstacle = await preconditions(operator, [step], unsaved(), { hasChanged: false }).run();
  assert.equal(obstacle?.cell?.step, step);
});
