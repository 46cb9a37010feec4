import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PlanEdit, PlanView } from '../../cluster/services/messages.ts';
import { placeEdits } from '../../cluster/services/place-edits.ts';
import { conflictOf, type Draft, editsOf, NO_DRAFT, rebased, withEdit } from './plan-draft.ts';

const viewOf = (names: string[], draft = NO_DRAFT) => {
  const saved = { machines: names.map(name => ({ name, disk: '/dev/sda' })) };
  return { digest: names.join(), saved, ...placeEdits(saved, editsOf(draft)) } as unknown as PlanView &
    ReturnType<typeof placeEdits>;
};
const edit = (item: string, key?: string, value: PlanEdit['value'] = null) => ({
  path: ['machines', { item }, ...(key ? [key] : [])],
  value,
});
const ALL = ['n1', 'n4', 'n5'];
const draftOf = (...edits: PlanEdit[]): Draft =>
  edits.reduce((draft, each) => withEdit(draft, viewOf(ALL), each), NO_DRAFT);

test('an edit stays with its machine when another one goes, and when it is renamed', () => {
  const draft = draftOf(edit('n5', 'name', 'n1'), edit('n5', 'disk', '/dev/sdz'));
  assert.deepEqual(viewOf(['n1', 'n5'], draft).placed.at(-1), {
    path: ['machines', 1, 'disk'],
    value: '/dev/sdz',
  });
});

test('a conflict outlasts typing, names the other change, and never passes an edit on to another machine', () => {
  const left = ['n1', 'n5'];
  const draft = withEdit(
    draftOf(edit('n4', 'disk', '/dev/sdz')),
    viewOf(left),
    edit('n1', 'disk', '/dev/sdy'),
  );
  const view = viewOf(left, draft);
  assert.deepEqual([conflictOf(draft, view), view.gone], [['n4 was removed.'], ['n4']]);
  assert.deepEqual(view.placed, [{ path: ['machines', 0, 'disk'], value: '/dev/sdy' }]);
  assert.equal(conflictOf(rebased(draft, view), view), undefined);
  assert.deepEqual(rebased(draft, view).edits, [edit('n1', 'disk', '/dev/sdy')]);
});

test('removing a machine twice removes one, and removing a new one leaves no edit', () => {
  assert.deepEqual(viewOf(ALL, draftOf(edit('n4'), edit('n4'))).items.machines, ['n1', 'n5']);
  assert.deepEqual(draftOf(edit('+1', undefined, {}), edit('+1', 'name', 'n6'), edit('+1')), NO_DRAFT);
});
