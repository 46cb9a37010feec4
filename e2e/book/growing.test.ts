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
    { at: 2900, ms: 40, tries: 1, lost: false },
    { at: 2500, ms: 1000, tries: 2, lost: true },
    { at: 1900, ms: 3240, tries: 1, lost: false },
  ];
  assert.equal(
    pausesIn(writes, [...ran('etcd-join', 1000, 1950), ...ran('etcd-three', 2000, 3000)]),
    `3 writes to the API, 1 lost
1 failed and had to be repeated
2 took a second or more; the longest:
  3.2 s during etcd-join
  1.0 s during etcd-three
  0.0 s during etcd-three
`,
  );
});

test("a write during a save isn't timed but can be lost, and one between two close steps counts", () => {
  const writes = [
    { at: 2100, ms: 2000, tries: 1, lost: false },
    { at: 5000, ms: 30_000, tries: 6, lost: true },
  ];
  const events = [...ran('a', 1000, 2000), ...ran('b', 2200, 4500), ...ran('c', 40_000, 41_000)];
  assert.equal(
    pausesIn(writes, events),
    `2 writes to the API, 1 lost
1 not timed, because the lab was saving its disks
0 failed and had to be repeated
1 took a second or more; the longest:
  2.0 s during a
`,
  );
});
