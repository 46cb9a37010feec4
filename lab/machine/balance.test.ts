import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { noLab } from '../testing/support.ts';
import { chooseMove, processIn, processorsIn } from './balance.ts';
import { allowedIn } from './processor.ts';

const machine = (group: number, processor: number, used: number) => ({ group, processor, used });

test('a machine moves to the processor that has time, and the one that evens out most', () => {
  const three = [machine(1, 0, 0.75), machine(2, 0, 0.25), machine(3, 1, 0.4)];
  assert.deepEqual(chooseMove(three, new Map([1, 0.4].entries())), { group: 2, to: 1 });
});

test('none moves without a gain', () => {
  const shared = [machine(1, 0, 0.5), machine(2, 0, 0.45)];
  for (const [why, machines, busy] of [
    ['both processors are busy', shared, [1, 0.9]],
    ['both have time', shared, [0.8, 0.1]],
    ['it is alone there', [machine(1, 0, 1), machine(2, 1, 0.1)], [1, 0.1]],
    ['the other one there rests', [machine(1, 0, 0.96), machine(2, 0, 0.01)], [1, 0.1]],
  ] as const)
    assert.equal(chooseMove([...machines], new Map(busy.entries())), undefined, why);
});

test('processes and processors are read as the kernel writes them', () => {
  const stat = '42 (a) 7 (b c) S 1 42 42 0 -1 4194560 9 8 7 6 100 20 3 4 20 0 1 0 5 6 7';
  assert.deepEqual(processIn(stat), { id: 42, parent: 1, group: 42, ticks: 127 });
  const text = 'cpu  9 9 9 9\ncpu0 10 1 5 70 4 2 3 5 9 9\ncpu12 0 0 0 100 0 0 0 0 0 0\nintr 1 2\n';
  assert.deepEqual(
    [...processorsIn(text)],
    [
      [0, { all: 100, idle: 74 }],
      [12, { all: 100, idle: 100 }],
    ],
  );
});

/** As `guard.sh` starts a keeper, whose numbers of processes differ from those in /proc. */
const LAB = ['unshare', '--user', '--map-root-user', '--pid', '--fork', '--kill-child'];

for (const [where, around] of [
  ['', []],
  [" in a lab's namespaces", LAB],
] as const)
  test(`of two that share a processor, one moves with all that it has started${where}`, {
    skip: noLab,
  }, async t => {
    const [first, other] = allowedIn(readFileSync('/proc/self/status', 'utf8')).map(String);
    if (!first || !other) return t.skip('this host has one processor');
    const script = join(import.meta.dirname, '..', 'testing', 'two-on-one.ts');
    const [program, ...args] = [...around, process.execPath, script, first, other];
    const { stdout } = await promisify(execFile)(program!, args);
    assert.deepEqual(JSON.parse(stdout), [
      [first, first],
      [other, other],
    ]);
  });
