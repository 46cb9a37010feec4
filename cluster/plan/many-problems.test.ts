import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PlanError, parsePlan } from './load.ts';

const messageOf = (line: (index: number) => string): string => {
  const text = Array.from({ length: 20_000 }, (_, index) => line(index)).join('\n');
  return new PlanError('plan', parsePlan(text, 'plan').issues).message;
};

test('thousands of unknown or repeated fields get a short report that counts them', () => {
  const [unknown, repeated] = [messageOf(index => `k${index}: 1`), messageOf(() => 'name: a')];
  assert.match(unknown, /and 19980 more are unknown/);
  assert.match(repeated, /19999 problems.*\nplan:2:1: .*keys must be unique/);
  for (const message of [unknown, repeated]) assert.ok(message.length < 10_000);
});
