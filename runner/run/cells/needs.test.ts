import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CHECK, testBook } from '../testing/book.ts';
import { testPlan } from '../testing/plan.ts';
import { TestJournal } from '../testing/test-journal.ts';
import { keyOf } from './subjects.ts';

const unproven = (journal: TestJournal, step: string, subject = 'workstation') =>
  journal.cells().unproven(journal.step(step), subject).map(keyOf);

test('an alternative that was not chosen counts as satisfied once the other one is done', () => {
  const book = testBook({
    a: {
      'step:build': { ...CHECK, either: 'get' },
      'step:download': { ...CHECK, either: 'get' },
      'step:use': CHECK,
    },
  });
  const journal = new TestJournal(book);
  assert.deepEqual(unproven(journal, 'use'), ['build workstation']);
  journal.done('download');
  assert.deepEqual(unproven(journal, 'use'), []);
  assert.deepEqual(unproven(journal, 'build'), []);
  assert.match(journal.cell('build').reason, /not needed.*download/);
  assert.equal(journal.status('build'), 'done');
});

test('of alternatives only those count that have a machine under this plan', () => {
  const book = testBook({
    a: {
      'step:disks': { ...CHECK, on: 'storage', either: 'space' },
      'step:folder': { ...CHECK, either: 'space' },
      'step:use': CHECK,
    },
  });
  const journal = new TestJournal(book, testPlan(['etcd']));
  assert.deepEqual(unproven(journal, 'use'), ['folder workstation']);
  journal.done('folder');
  assert.deepEqual(unproven(journal, 'use'), []);
});

test('a step on a machine needs what is above for that machine, and what is above on the workstation', () => {
  const book = testBook({
    a: {
      'step:ca': CHECK,
      'step:cert': { ...CHECK, for: 'all' },
      'show:look': {},
      'step:start': { ...CHECK, on: 'all' },
    },
  });
  const journal = new TestJournal(book, testPlan(['etcd'], ['etcd']));
  assert.deepEqual(unproven(journal, 'start', 'n2'), ['ca workstation', 'cert n2']);
  journal.done('ca');
  journal.done('cert', { subject: 'n2' });
  assert.deepEqual(unproven(journal, 'start', 'n2'), []);
  journal.done('start', { subject: 'n2' });
});

test('a machine that is late holds up the workstation only where `needs` says so', () => {
  const book = testBook({
    a: { 'step:start': { ...CHECK, on: 'all' }, 'step:token': CHECK },
    b: { 'step:quorum': { ...CHECK, needs: ['start'] } },
  });
  const journal = new TestJournal(book, testPlan(['etcd'], ['etcd']));
  assert.deepEqual(unproven(journal, 'token'), ['start n1']);
  journal.done('start', { subject: 'n2' });
  assert.deepEqual(unproven(journal, 'token'), []);
  assert.deepEqual(unproven(journal, 'quorum'), ['start n1']);
});
