import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CHECK, chain, testBook } from '../testing/book.ts';
import { testPlan } from '../testing/plan.ts';
import { TestJournal } from '../testing/test-journal.ts';

test('a cell is todo, then running, then done with the time of its proof', () => {
  const journal = new TestJournal(chain());
  assert.equal(journal.status('one'), 'todo');
  const run = journal.run('one');
  assert.equal(journal.status('one'), 'running');
  journal.add({ type: 'run.exited', at: 5, run, status: 0, bytes: 0, sha256: '', durationMs: 1234 });
  journal.add({ type: 'run.finished', at: 77, run, outcome: 'done', reason: 'fine' });
  const expected = { step: 'one', subject: 'workstation', status: 'done', reason: 'fine', run };
  assert.deepEqual(journal.cell('one'), { ...expected, provenAt: 77, durationMs: 1234 });
});

for (const outcome of ['failed', 'check-failed', 'timeout', 'stopped'] as const) {
  test(`a run that ended as ${outcome} leaves the cell failed, also when it was done before`, () => {
    const journal = new TestJournal(chain());
    journal.done('one');
    journal.run('one', { outcome });
    assert.equal(journal.status('one'), 'failed');
    assert.equal(journal.cell('one').reason, `it ${outcome}`);
  });
}

test('lost and interrupted are states of their own; a refused run leaves no trace', () => {
  const journal = new TestJournal(chain());
  journal.run('one', { outcome: 'lost' });
  assert.equal(journal.status('one'), 'lost');
  journal.run('two', { outcome: 'interrupted' });
  assert.equal(journal.status('two'), 'interrupted');
  journal.run('two', { outcome: 'refused' });
  assert.equal(journal.status('two'), 'interrupted');
});

test('a lost run that is joined again runs, and ends as it really ended', () => {
  const journal = new TestJournal(chain());
  const run = journal.run('one', { outcome: 'lost' });
  journal.add({ type: 'run.shipped', at: 9, run, bootId: 'b' });
  assert.equal(journal.status('one'), 'running');
  journal.add({ type: 'run.finished', at: 10, run, outcome: 'done', reason: 'at last' });
  assert.equal(journal.status('one'), 'done');
});

test('a person who is waited for shows as hands, and how long he took', () => {
  const journal = new TestJournal(chain());
  const run = journal.run('one');
  journal.add({ type: 'run.hands', at: 1000, run, state: 'waiting' });
  assert.equal(journal.status('one'), 'hands');
  journal.add({ type: 'run.hands', at: 61_000, run, state: 'done', by: 'reader' });
  journal.add({ type: 'run.finished', at: 62_000, run, outcome: 'done', reason: '' });
  assert.equal(journal.cell('one').durationMs, 60_000);
});

test('a re-check that fails makes a done cell drifted, one that holds makes it done again', () => {
  const journal = new TestJournal(chain());
  journal.done('one');
  journal.run('one', { mode: 'check', outcome: 'check-failed' });
  assert.equal(journal.status('one'), 'drifted');
  journal.run('one', { mode: 'check', outcome: 'proven' });
  assert.equal(journal.status('one'), 'done');
});

test('a re-check of what was never proven changes nothing when it fails, and proves when it holds', () => {
  const journal = new TestJournal(chain());
  journal.run('one', { mode: 'check', outcome: 'check-failed' });
  assert.equal(journal.status('one'), 'todo');
  journal.run('one', { outcome: 'failed' });
  journal.run('one', { mode: 'check', outcome: 'check-failed' });
  assert.equal(journal.status('one'), 'failed');
  journal.run('one', { mode: 'check', outcome: 'proven' });
  assert.equal(journal.status('one'), 'done');
});

test('a reinstalled machine starts over; other machines and what was done before it had an id do not', () => {
  const book = testBook({
    a: {
      'step:cert': { ...CHECK, for: 'all' },
      'step:install': { ...CHECK, on: 'all' },
      'step:etcd': { ...CHECK, on: 'all' },
    },
  });
  const journal = new TestJournal(book, testPlan(['etcd'], ['etcd']));
  const statuses = () =>
    ['n1', 'n2'].map(subject =>
      ['cert', 'install', 'etcd'].map(step => journal.status(step, subject)).join(' '),
    );
  for (const subject of ['n1', 'n2']) {
    journal.done('cert', { subject });
    const run = journal.run('install', { subject });
    journal.seen(subject, `id-of-${subject}`);
    journal.finish(run, 'done');
    journal.done('etcd', { subject });
  }
  assert.deepEqual(statuses(), ['done done done', 'done done done']);
  journal.seen('n1', 'another-id');
  assert.deepEqual(statuses(), ['done done todo', 'done done done']);
});

test('a step that installs a machine anew belongs to the machine that it makes', () => {
  const book = testBook({ a: { 'step:install': { ...CHECK, on: 'all', handsMs: 1 } } });
  const journal = new TestJournal(book, testPlan(['etcd']));
  journal.seen('n1', 'first-id');
  const run = journal.run('install', { subject: 'n1' });
  journal.seen('n1', 'second-id');
  journal.finish(run, 'done');
  assert.equal(journal.status('install', 'n1'), 'done');
});

test('a matrix of 200 steps by 10 machines is derived in well under a second', () => {
  const steps = (chapter: string) =>
    Object.fromEntries(
      Array.from({ length: 40 }, (_, n) => [`step:${chapter}${n}`, { ...CHECK, on: 'all' }]),
    );
  const book = testBook(Object.fromEntries([...'abcde'].map(name => [name, steps(name)])));
  const journal = new TestJournal(book, testPlan(...Array(10).fill(['node'])));
  for (const { step, subject } of journal.cells().all()) journal.done(step, { subject });
  // Of the processor's time, the best of three: other tests run beside this one.
  const taken = [1, 2, 3].map(() => {
    const cells = journal.cells();
    const before = process.cpuUsage();
    assert.ok(cells.all().every(({ status }) => status === 'done'));
    return process.cpuUsage(before).user / 1000;
  });
  assert.ok(Math.min(...taken) < 1000, `${taken.join(', ')} ms`);
});

test('a run of one equivalent text after another makes nothing stale', () => {
  const present = chain().steps[0]!.digest;
  const journal = new TestJournal({ ...chain(), equivalent: { oldest: present, former: present } });
  journal.done('one', { digest: 'oldest' });
  journal.done('two');
  journal.done('one', { digest: 'former' });
  assert.deepEqual([journal.status('one'), journal.status('two')], ['done', 'done']);
});

test('a former text that the book calls equivalent makes nothing stale, until the text changes again', () => {
  const statuses = (present: string) => {
    const journal = new TestJournal({ ...chain(), equivalent: { former: present } });
    journal.done('one', { digest: 'former' });
    journal.done('two');
    const before = [journal.status('one'), journal.status('two')];
    journal.done('one');
    return [...before, journal.status('two')];
  };
  assert.deepEqual(statuses(chain().steps[0]!.digest), ['done', 'done', 'done']);
  assert.deepEqual(statuses('a text in between'), ['stale', 'stale', 'stale']);
});
