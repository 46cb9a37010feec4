import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { JournalEvent } from '../../runner/events.ts';
import { pausesIn } from './growing.ts';

const ran = (step: string, from: number, to: number) =>
  [
    { type: 'run.started', run: step, step, at: from },
    { type: 'run.finished', run: step, at: to },
  ] as JournalEvent[];

test('the longest writes come first, each with the step during which it began', () => {
  const writes = [
    { at: 4000, ms: 40, lost: false },
    { at: 2500, ms: 1000, lost: true },
    { at: 1900, ms: 3240, lost: false },
  ];
  assert.equal(
    pausesIn(writes, [...ran('etcd-join', 1000, 1950), ...ran('etcd-three', 2000, 3000)]),
    `
3 writes to the API, 1 lost, 2 took a second or more; the longest:
  3.2 s during etcd-join
  1.0 s during etcd-three
  0.0 s between steps, where the lab stands still to save a chapter
`,
  );
});
