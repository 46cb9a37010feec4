import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Manifest } from '../../book/manifest.ts';
import { CHECK, chain, testBook } from '../testing/book.ts';
import { testPlan } from '../testing/plan.ts';
import { TestJournal } from '../testing/test-journal.ts';

const CHANGED = chain({ 'step:one': { ...CHECK, text: 'echo other\n' } });

/** A journal in which each step of the book is done. */
function finished(book: Manifest): TestJournal {
  const journal = new TestJournal(book);
  for (const { id } of book.steps) journal.done(id);
  return journal;
}

test('a changed text makes a done cell stale, and a re-check that holds does not clear that', () => {
  const journal = new TestJournal(chain());
  journal.done('one');
  journal.now(CHANGED);
  assert.equal(journal.status('one'), 'stale');
  journal.run('one', { mode: 'check', outcome: 'proven' });
  assert.equal(journal.status('one'), 'stale');
  journal.done('one');
  assert.equal(journal.status('one'), 'done');
});

test('a failed run does not hide that the cell was proven with another text', () => {
  const journal = new TestJournal(chain());
  journal.done('one', { digest: 'older' });
  journal.run('one', { outcome: 'failed' });
  assert.equal(journal.status('one'), 'failed');
  assert.match(journal.cells().stale({ step: 'one', subject: 'workstation' }) ?? '', /changed/);
});

test('another value of a variable that the step uses makes it stale, and the reason names it', () => {
  const journal = new TestJournal(chain({ 'step:one': { ...CHECK, text: 'echo $KFS_DOMAIN\n' } }));
  journal.values({ KFS_DOMAIN: 'a.example', KFS_SUBNET: '10.0.0.0/24' });
  journal.done('one');
  journal.values({ KFS_DOMAIN: 'a.example', KFS_SUBNET: '10.9.0.0/24' });
  assert.equal(journal.status('one'), 'done');
  journal.values({ KFS_DOMAIN: 'b.example' });
  assert.equal(journal.status('one'), 'stale');
  assert.match(journal.cell('one').reason, /\$KFS_DOMAIN.*a\.example.*b\.example/);
});

test('where the runner keeps its state is no value that a step was built with', () => {
  const journal = new TestJournal(chain({ 'step:one': { ...CHECK, text: 'ls $KFS_PKI\n' } }));
  journal.values({ KFS_PKI: '/here/pki' });
  journal.done('one');
  journal.values({ KFS_PKI: '/there/pki' });
  assert.equal(journal.status('one'), 'done');
});

test('what stands on something stale is stale, and so is what stands on that', () => {
  const journal = finished(chain());
  journal.now(CHANGED);
  assert.equal(journal.status('two'), 'stale');
  assert.match(journal.cell('two').reason, /`one`/);
  assert.equal(journal.status('three'), 'stale');
});

test('after a changed step was run again, what was built on the older one stays stale until it is run too', () => {
  const journal = finished(chain());
  journal.now(CHANGED);
  journal.done('one');
  assert.equal(journal.statuses(), 'done stale stale');
  journal.done('two');
  journal.done('three');
  assert.equal(journal.statuses(), 'done done done');
});

test('a change goes through a step of another chapter that was run again as it was', () => {
  const book = (text: string) =>
    testBook({
      a: { 'step:root': { ...CHECK, text } },
      b: { 'step:middle': { ...CHECK, needs: ['root'] } },
      c: { 'step:top': { ...CHECK, needs: ['middle'] } },
    });
  const journal = finished(book('v1\n'));
  journal.now(book('v2\n'));
  journal.done('root');
  journal.done('middle');
  assert.equal(journal.status('middle'), 'done');
  assert.equal(journal.status('top'), 'stale');
});

test('running a step again as it was, or repairing what drifted, makes nothing else stale', () => {
  const journal = finished(chain());
  journal.done('one', { mode: 'force' });
  journal.run('one', { mode: 'check', outcome: 'check-failed' });
  journal.done('one');
  assert.equal(journal.status('two'), 'done');
});

test('accepting a changed text clears stale for the step and for what stands on it', () => {
  const journal = finished(chain());
  journal.now(CHANGED);
  journal.accepted('one');
  assert.equal(journal.statuses(), 'done done done');
});

test('accepting a step that stands on something run again clears it for good', () => {
  const journal = finished(chain());
  journal.now(CHANGED);
  journal.done('one');
  journal.accepted('two');
  assert.equal(journal.status('two'), 'done');
});

test('another build or version of a program is for who installs and starts it, not for what stands on these', () => {
  const uses = (text: string) => ({ ...CHECK, text, variables: ['KFS_BUILD_ETCD', 'KFS_VERSION_ETCD'] });
  const words = { 'step:install': uses('install\n'), 'step:config': CHECK, 'step:start': uses('start\n') };
  const journal = new TestJournal(testBook({ a: { ...words, 'step:key': CHECK } }));
  const built = (KFS_BUILD_ETCD: string, KFS_VERSION_ETCD = '3.7.4') =>
    journal.values({ KFS_BUILD_ETCD, KFS_VERSION_ETCD });
  built('old');
  for (const step of ['install', 'config', 'start', 'key']) journal.done(step);
  built('new');
  assert.equal(journal.statuses(), 'stale done stale done');
  assert.match(journal.cell('install').reason, /KFS_BUILD_ETCD was “old”, now it is “new”/);
  journal.done('install');
  assert.equal(journal.statuses(), 'done done stale done');
  journal.done('start');
  assert.equal(journal.statuses(), 'done done done done');
  built('new', '3.8.0');
  assert.equal(journal.statuses(), 'stale done stale done');
});

test('what has another check is to be proven again, and what stands on it is not', () => {
  const journal = finished(chain());
  journal.now(chain({ 'step:one': { check: 'test -e /made\n' } }));
  assert.equal(journal.statuses(), 'stale done done');
  assert.match(journal.cell('one').reason, /its check changed/);
  journal.done('one');
  assert.equal(journal.statuses(), 'done done done');
});

test('a gate, a show and an event are stale by their own text only, and a gate makes nothing stale', () => {
  const book = (gate: string, step: string) =>
    testBook({
      a: {
        'gate:tool': { text: gate },
        'step:one': { ...CHECK, text: step },
        'event:boom': CHECK,
        'show:it': {},
      },
    });
  const journal = finished(book('v1\n', 'v1\n'));
  journal.now(book('v2\n', 'v1\n'));
  assert.equal(journal.statuses(), 'stale done done done');
  journal.now(book('v1\n', 'v2\n'));
  assert.equal(journal.statuses(), 'done stale done done');
});

test('the first run of a step on a reinstalled machine makes nothing on other machines stale', () => {
  const book = testBook({
    a: { 'step:server': { ...CHECK, on: 'first' } },
    b: { 'step:client': { ...CHECK, on: 'new', needs: ['server'] } },
  });
  const journal = new TestJournal(book, testPlan(['etcd'], ['node']));
  journal.done('server', { subject: 'n1', inputs: { KFS_X: '1' } });
  journal.done('client', { subject: 'n2' });
  journal.seen('n1', 'new-id');
  journal.done('server', { subject: 'n1', inputs: { KFS_X: '1' } });
  assert.equal(journal.status('client', 'n2'), 'done');
});
