import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as delay } from 'node:timers/promises';
import { eventually } from '../../../base/testing/eventually.ts';
import type { Machine, Monitor } from '../../../runner/machine/machine.ts';
import { lab, machine } from '../../testing/plan.ts';
import { hear, isPulseDue, watchMachine } from './machine-watch.ts';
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

test('for a single report, a machine that answers is left alone, and a silent one is asked at once', () => {
  const seen = answering();
  assert.deepEqual([isPulseDue(seen, 1000, false, 2000), isPulseDue(seen, 1000, true, 2000)], [true, false]);
  assert.equal(isPulseDue(seen, 1000, true, 20_000), true);
});

for (const [once, runs] of [
  [true, 1],
  [false, 2],
] as const)
  test(`kfs-status, which has failed a minute ago, ${once ? "isn't repeated for a single report" : 'is repeated'}`, async t => {
    const stop = new AbortController();
    t.after(() => stop.abort());
    let minutes = 0;
    t.mock.method(performance, 'now', () => minutes * 60_000);
    const capture = t.mock.fn(async () => ({ output: 'BAD fans hot', status: 1, timedOut: false }));
    const monitor = ({ heard }: Monitor) => new Promise(() => heard('kernel 7.2'));
    const plan = lab({ machines: [machine(1)] });
    const watched = { name: 'n1', plan: () => plan, lab: () => undefined, stirredAt: () => 0, once };
    const seen = watchMachine(
      { ...watched, machine: () => ({ capture, monitor }) as unknown as Machine },
      stop.signal,
    );
    await eventually(() => hasCurrentStatus(seen));
    minutes++;
    await delay(250);
    await eventually(() => capture.mock.callCount() >= runs);
    assert.equal(capture.mock.callCount(), runs);
  });
