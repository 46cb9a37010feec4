import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Cell } from './events.ts';
import {
  type CountedStep,
  noSubjectWords,
  progressOf,
  progressWords,
  standingOf,
  standingWords,
} from './progress.ts';

const step = (id: string, more: Partial<CountedStep> = {}): CountedStep => ({
  id,
  kind: 'step',
  chapter: 'one',
  page: 'one',
  ...more,
});
const cells = (table: Record<string, [string, Cell['status']][]>) => (id: string) =>
  (table[id] ?? []).map(([subject, status]) => ({ step: id, subject, status, reason: '' }));

test('each subject of a step counts by itself', () => {
  const progress = progressOf(
    [step('a')],
    cells({
      a: [
        ['n1', 'done'],
        ['n2', 'failed'],
        ['n3', 'todo'],
      ],
    }),
  );
  assert.deepEqual(progress, { total: 3, done: 1, worn: 0, failed: 1, running: 0 });
});

test('of alternatives one is enough', () => {
  const steps = [step('build', { either: 'get' }), step('download', { either: 'get', notRun: true })];
  const table = cells({ build: [['workstation', 'todo']], download: [['workstation', 'done']] });
  assert.equal(progressWords(progressOf(steps, table)), '1 of 1 proven');
});

test('a look and what is not run do not count', () => {
  const steps = [step('look', { kind: 'show' }), step('written', { notRun: true })];
  const table = cells({ look: [['n1', 'todo']], written: [['n1', 'todo']] });
  assert.equal(progressWords(progressOf(steps, table)), 'nothing to run');
});

test('what was done and is stale or drifted is named apart from what failed', () => {
  const table = cells({
    a: [
      ['n1', 'stale'],
      ['n2', 'drifted'],
      ['n3', 'lost'],
      ['n4', 'running'],
    ],
  });
  assert.equal(
    progressWords(progressOf([step('a')], table)),
    '0 of 4 proven, 1 running, 1 failed, 2 to check again',
  );
});

const MINUTE = 60_000;
const REAL = { lab: false };
const pages = [
  { slug: 'one', title: 'One', allowMs: 20 * MINUTE },
  { slug: 'later', title: 'Later', allowMs: 60 * MINUTE },
];
const standing = (
  steps: CountedStep[],
  table: Parameters<typeof cells>[0],
  plan: typeof REAL | null = REAL,
) =>
  standingOf({ chapters: [{ slug: 'one', number: '2.1', title: 'One', pages }], steps }, cells(table), plan);

test('the next step is the first that is open, and the time left shrinks with each page', () => {
  const steps = [step('a'), step('look', { kind: 'show' }), step('b'), step('c', { page: 'later' })];
  const at = (b: Cell['status']) =>
    standing(steps, { a: [['n1', 'done']], look: [['n1', 'todo']], b: [['n1', b]], c: [['n1', 'todo']] });
  assert.partialDeepStrictEqual(at('failed').next, { step: 'b', title: '2.1 One', opensPage: false });
  assert.equal(standingWords(at('failed')), '1 of 3 proven, 1 failed, about 1 h 10 min left');
  assert.partialDeepStrictEqual(at('done').next, { step: 'c', title: '2.1 One: Later', opensPage: true });
  assert.equal(at('done').leftMs, 60 * MINUTE);
});

test('a drill is next in the lab, and on real machines only after it has failed', () => {
  const steps = [step('a'), step('drill', { drill: true })];
  const at = (drill: Cell['status'], plan: typeof REAL) =>
    standing(steps, { a: [['n1', 'done']], drill: [['n1', drill]] }, plan);
  assert.equal(at('todo', { lab: true }).next?.step, 'drill');
  assert.partialDeepStrictEqual(at('todo', REAL), { next: null, leftMs: 0, chapters: [{ state: 'done' }] });
  assert.equal(at('failed', REAL).next?.step, 'drill');
});

test('a lesson that a joined machine has left out leads nobody back', () => {
  const table: Parameters<typeof cells>[0] = {
    a: [
      ['n1', 'done'],
      ['n4', 'todo'],
    ],
  };
  assert.equal(standing([step('a', { lesson: true })], table).next, null);
  assert.equal(standing([step('a')], table).next?.cell?.subject, 'n4');
});

test('of alternatives, the one that these machines can do is next', () => {
  const steps = [
    step('real', { either: 'x', notRun: true }),
    step('rehearsed', { either: 'x', labOnly: true }),
  ];
  const table: Parameters<typeof cells>[0] = { real: [['n1', 'todo']], rehearsed: [['n1', 'todo']] };
  assert.equal(standing(steps, table).next?.step, 'real');
  assert.equal(standing(steps, table, { lab: true }).next?.step, 'rehearsed');
});

test('steps for machines take time before there is a plan, and those for several only if the plan has them', () => {
  assert.partialDeepStrictEqual(standing([step('a')], {}, null), {
    next: { step: 'a' },
    chapters: [{ words: 'needs a plan', leftMs: 20 * MINUTE }],
  });
  assert.partialDeepStrictEqual(standing([step('a', { when: ['several'] })], {}), {
    next: null,
    chapters: [{ words: 'needs several machines', leftMs: 0 }],
  });
});

test('a chapter names the field that all its steps need', () => {
  const steps = [step('a', { when: ['backup'] }), step('b', { when: ['applications', 'backup'] })];
  assert.partialDeepStrictEqual(standing(steps, {}), {
    chapters: [{ words: 'needs backup in the plan' }],
  });
});

test('a step without a subject names what the plan lacks', () => {
  assert.equal(
    noSubjectWords({ on: 'workstation', when: ['backup'] }),
    'This step needs backup in the plan.',
  );
  assert.equal(
    noSubjectWords({ on: 'workstation', for: 'new etcd' }),
    'This step needs a further machine with the role etcd.',
  );
  assert.equal(noSubjectWords({ on: 'storage' }), 'The plan has no machine with the role storage.');
});
