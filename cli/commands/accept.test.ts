import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { assertFails, ownBook } from '../../cluster/testing/kfs.ts';
import { fence } from '../../runner/book/testing/books.ts';

/** A step that stands on the one before. */
const AFTER = fence('step="use" on="workstation"', 'cp made used') + fence('check="use"', 'test -s used');

/** A step that appends its text to a file. */
const make = (text: string) =>
  fence('step="make" on="workstation"', `echo ${text} >>made`) + fence('check="make"', 'test -s made');

/** The steps have run, and then the first one has got another text. */
function withStaleStep(t: TestContext, rest = '') {
  const { kfs, edit } = ownBook(t, make('one') + rest);
  kfs.ok('run', 'part/one');
  edit(make('two') + rest);
  return kfs;
}

test('a stale step is accepted in a terminal, is done then, and has not run', t => {
  const kfs = withStaleStep(t);
  const { exitCode, stdout } = kfs('status', '--reasons');
  assert.deepEqual([exitCode, stdout.includes('stale')], [1, true]);
  assert.match(kfs.ok('accept', 'make'), /^accepted make on workstation \(its text changed/);
  kfs.ok('status');
  assertFails(kfs('accept', 'make'), 1, /^none of these steps is stale/);
});

test('what is stale is accepted only on the machine that is named, and only under a name that the book knows', t => {
  const kfs = withStaleStep(t);
  assertFails(kfs('accept', 'make', '--on', 'n1'), 2, /^kfs: there is no machine n1/);
  assertFails(kfs('accept'), 2, /^kfs: the command needs the name/);
  assertFails(kfs('accept', 'mak'), 3, /the book has no step, page, chapter, or part named mak/);
  kfs.ok('accept', '--on', 'workstation', 'make');
});

test('a chapter is accepted whole; what is stale only for what stands beneath it needs no word of its own', t => {
  const kfs = withStaleStep(t, AFTER);
  assert.match(kfs('status', '--reasons').stdout, /depends on `make`/);
  assert.match(kfs.ok('accept', 'part/one'), /^accepted make on workstation [^\n]*\n$/);
  kfs.ok('status');
});
