import assert from 'node:assert/strict';
import { test } from 'node:test';
import { failure } from '../harness/suite.ts';
import { Tally } from './trial.ts';

const TRIALS = {
  a: async () => {},
  b: async () => ['wrong'],
  c: () => Promise.reject(new Error('wrong')),
  d: async () => [],
};

test('a trial fails by its title if it throws, finds something wrong, or is interrupted', async t => {
  const all = await new Tally(t.signal).count(tally => tally.each(TRIALS));
  assert.deepEqual(all, { passed: 2, failed: 2, failures: ['b', 'c'] });
  const interrupted = await new Tally(AbortSignal.abort()).count(tally => tally.inOrder(TRIALS));
  assert.deepEqual(interrupted, failure("a: didn't end"));
});

test('what comes after a failure is not run, and an error outside a trial is not swallowed', async t => {
  const outcome = await new Tally(t.signal).count(tally => tally.inOrder(TRIALS));
  assert.deepEqual(outcome, { passed: 1, failed: 1, failures: ['b'] });
  await assert.rejects(new Tally(t.signal).count(TRIALS.c), /wrong/);
});

test('a second attempt continues with the trial that has failed', async t => {
  const passed: string[] = [];
  await new Tally(t.signal).count(tally => tally.inOrder(TRIALS, passed));
  const repaired = { ...TRIALS, a: TRIALS.c, b: TRIALS.a };
  const outcome = await new Tally(t.signal).count(tally => tally.inOrder(repaired, passed));
  assert.deepEqual([outcome, passed], [{ passed: 1, failed: 1, failures: ['c'] }, ['a', 'b']]);
});
