import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ticksOf, ticksUpTo } from './timeline.ts';

test('an axis has a few round numbers, and holds the longest time', () => {
  assert.deepEqual(ticksUpTo(0), [0, 1]);
  assert.deepEqual(ticksUpTo(42), [0, 10, 20, 30, 40, 50]);
  assert.deepEqual(ticksUpTo(60), [0, 10, 20, 30, 40, 50, 60]);
  assert.deepEqual(ticksUpTo(239), [0, 60, 120, 180, 240]);
  assert.deepEqual(ticksUpTo(5000), [0, 1200, 2400, 3600, 4800, 6000]);
});

test('a phase without an end has room on the axis', () =>
  assert.equal(ticksOf({ title: '', phases: [{ from: 30, name: '', text: '' }] }).at(-1), 40));
