import assert from 'node:assert/strict';
import { test } from 'node:test';
import { hear } from './machine-watch.ts';
import { hasCurrentStatus, type MachineSeen, reachOf } from './seen.ts';

const PULSE = { addresses: [], versions: {} };

function answering(): MachineSeen {
  const seen = { since: 0, pulse: {}, status: { value: [], askedAt: 2000 } };
  hear(seen, PULSE, 1000);
  return seen;
}

test('a busy machine that only gives signs of life still answers, until these end', () => {
  const seen = answering();
  for (let at = 5000; at <= 60_000; at += 5000) hear(seen, undefined, at);
  assert.deepEqual([reachOf(seen, 67_000), reachOf(seen, 68_500)], ['answers', 'silent']);
});

test('a silent machine comes back with its next full answer', () => {
  const seen = answering();
  hear(seen, undefined, 20_000);
  assert.equal(reachOf(seen, 20_000), 'silent');
  hear(seen, PULSE, 21_000);
  assert.deepEqual([reachOf(seen, 21_000), hasCurrentStatus(seen)], ['answers', true]);
});

test('after a lost connection, kfs-status must run again', () => {
  const seen = answering();
  seen.pulse.problem = new Error('lost');
  hear(seen, PULSE, 3000);
  assert.deepEqual([reachOf(seen, 3000), hasCurrentStatus(seen)], ['answers', false]);
});
