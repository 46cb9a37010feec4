import assert from 'node:assert/strict';
import { test } from 'node:test';
import { testPlan } from '../../../cluster/testing/plan.ts';
import { openFixture } from '../../../cluster/testing/runner.ts';
import { CHECK, testBook } from '../../../runner/run/testing/book.ts';
import type { Words } from '../../machine-words.ts';
import { selectionOf } from './selection.ts';

const book = testBook({
  a: { 'step:note': CHECK, 'step:photos': { ...CHECK, destroys: 'the photos' } },
  b: { 'step:etcd': { ...CHECK, on: 'etcd' }, 'step:disk': { ...CHECK, on: 'storage' } },
  empty: {},
});
const twoMachines = testPlan(['etcd', 'control', 'node'], ['node']);

/** Reads words as `kfs run` does; says what would run where, and where destroying is allowed. */
async function reading(t: Parameters<typeof openFixture>[0], plan: typeof twoMachines | null = twoMachines) {
  const { runner } = await openFixture(t, { manifest: book, plan });
  return (words: Partial<Words>, limits: Parameters<typeof selectionOf>[2] = {}) => {
    const { selection, destroy } = selectionOf(runner, { what: [], ...words }, limits);
    const runs = runner.preview(selection).map(({ step, subject }) => `${step}@${subject}`);
    return `${runs.join(' ')}${destroy ? ` destroy ${destroy.join(' ')}` : ''}`;
  };
}

test('a step named behind a list of machines is the step that runs, and never the whole book', async t => {
  const read = await reading(t);
  assert.equal(read({ destroy: ['workstation', 'note'] }), 'note@workstation destroy workstation');
  assert.equal(read({ on: ['workstation', 'note'] }), 'note@workstation');
  assert.equal(read({ on: ['n1', 'part/b'], destroy: ['n1', 'n2'] }), 'etcd@n1 destroy n1 n2');
  assert.equal(read({ on: ['n1', 'workstation', 'etcd'], what: ['note'] }), 'note@workstation etcd@n1');
});

test('a list of machines means what it always did', async t => {
  const read = await reading(t);
  assert.equal(read({ on: ['n1', 'workstation'] }), 'note@workstation photos@workstation etcd@n1');
  assert.equal(read({ what: ['etcd'], on: ['n1', 'n2'], destroy: ['n1', 'n2'] }), 'etcd@n1 destroy n1 n2');
});

test('a word that is a machine and a step is asked about, unless something else is named', async t => {
  const read = await reading(t, { ...twoMachines, machines: twoMachines.machines.map(rename) });
  assert.throws(() => read({ on: ['workstation', 'note'] }), {
    code: 'usage',
    message: /note can mean a machine or a name in the book/,
  });
  assert.equal(read({ on: ['workstation', 'note'], what: ['photos'] }), 'photos@workstation');
});
const rename = (machine: (typeof twoMachines.machines)[number]) =>
  machine.name === 'n2' ? { ...machine, name: 'note' } : machine;

test('a machine that does not exist is refused, with those that do', async t => {
  const read = await reading(t);
  for (const words of [{ on: ['N1'] }, { destroy: ['n9'] }, { on: ['n1', 'n9'] }, { destroy: ['note'] }])
    assert.throws(() => read(words), { code: 'usage', next: 'name one of these: n1, n2, workstation' });
});

test('without a plan there is the workstation; a machine is let pass where a plan may come on the way', async t => {
  const read = await reading(t, null);
  assert.equal(read({ destroy: ['n1'] }), 'note@workstation photos@workstation destroy n1');
  assert.throws(() => read({ what: ['note'], destroy: ['worksation'] }), { code: 'usage' });
  assert.throws(() => read({ on: ['n1'] }), { code: 'plan-missing' });
  assert.throws(() => read({ what: ['etcd'] }), { code: 'plan-missing' });
});

test('without a plan, a mistyped step behind a machine is refused, and does not mean the whole book', async t => {
  const read = await reading(t, null);
  for (const words of [{ destroy: ['workstation', 'nte'] }, { on: ['workstation', 'nte'] }])
    assert.throws(() => read(words), { code: 'usage', message: 'there is no machine nte' });
  assert.equal(
    read({ on: ['workstation'], destroy: ['n1'] }),
    'note@workstation photos@workstation destroy n1',
  );
});

test('a step that is named and would run nowhere is refused; a chapter is not', async t => {
  const read = await reading(t);
  assert.throws(() => read({ what: ['etcd'], on: ['n2'] }), { message: 'etcd is for n1, not for n2' });
  assert.throws(() => read({ what: ['disk'] }), {
    message: 'disk is for storage, but the plan has no such machine',
  });
  for (const what of [['part/b'], ['part/empty']]) assert.equal(read({ what, on: ['n2'] }), '');
  assert.equal(read({ what: ['etcd'] }, { stale: true }), '');
});

test('a name that is not there is answered with what is near it', async t => {
  const read = await reading(t);
  for (const [typed, next] of [
    ['01-note', 'did you mean note?'],
    ['phots', 'did you mean photos?'],
    ['xyzzy', '`kfs status` lists all steps'],
  ] as const)
    assert.throws(() => read({ what: [typed] }), { code: 'step-unknown', next });
});
