import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { CellView } from '../../runner/protocol/messages.ts';
import { chosen, type Unfolded, unfolded } from './step-view.ts';

const LOOKS = {
  runs: { status: 'running' },
  asks: { status: 'running', waits: 'input' },
  done: { status: 'done' },
  failed: { status: 'failed', failure: { run: '', outcome: 'failed' } },
} as const;
type Look = keyof typeof LOOKS;

const cells = (looks: Look[], round = 1): CellView[] =>
  looks.map((look, at) => {
    const run = `run-${round}-${at}`;
    return { step: 'note', subject: `n${at + 1}`, reason: '', run, output: run, ...LOOKS[look] };
  });
const after = (fold: Unfolded, ...moments: Look[][]) =>
  moments.reduce((before, looks) => unfolded(before, cells(looks)), fold);
const ALL: Look[] = ['runs', 'runs', 'runs'];

test('left alone, the output is that of a machine that runs, and stays with the last of them', () => {
  assert.equal(after({}, ALL).subject, 'n1');
  assert.equal(after({}, ALL, ['done', 'runs', 'done'], ['done', 'done', 'done']).subject, 'n2');
});

for (const subject of ['n3', undefined]) {
  test(`the reader's choice of ${subject ?? 'no output'} holds until a machine asks, fails, or runs again`, () => {
    const fold = after(chosen(after({}, ALL), cells(ALL), subject), ['done', 'runs', 'runs']);
    assert.equal(fold.subject, subject);
    assert.equal(after(fold, ['done', 'runs', 'done'], ['done', 'done', 'done']).subject, subject);
    assert.equal(after(fold, ['done', 'asks', 'runs']).subject, 'n2');
    assert.equal(after(fold, ['done', 'failed', 'done']).subject, 'n2');
    assert.equal(unfolded(fold, cells(['runs', 'done', 'done'], 2)).subject, 'n1');
  });
}
