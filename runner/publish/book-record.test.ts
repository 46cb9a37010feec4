import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compileBook } from '../book/compile.ts';
import { bookFolder, fence } from '../book/testing/books.ts';
import { testBook } from '../run/testing/book.ts';
import { openFixture } from '../run/testing/runner-fixture.ts';
import { mergeRecords, readBookRecord, unrecordedSteps } from './book-record.ts';
import { buildRecord } from './record-file.ts';

test('a step is unrecorded until its present text and check have passed, unless it is marked as not run', async t => {
  const book = (text: string, check: string, mark = '') => {
    const page = fence(`step="a" on="workstation" ${mark}`, text) + fence('check="a"', check);
    return compileBook(bookFolder(t, { 'content/docs/1/1-one.mdx': `---\ntitle: T\n---\n${page}` }));
  };
  const fixture = await openFixture(t, { manifest: await book('false', 'test -e a') });
  const record = buildRecord(fixture.runner);
  fixture.runner.subscribe(record.event);
  const unrecorded = async (...words: Parameters<typeof book>) =>
    unrecordedSteps(await book(...words), record.end()).length;
  await fixture.run('a');
  assert.equal(await unrecorded('false', 'test -e a'), 1);
  fixture.runner.setManifest(await book('touch a', 'test -e a'));
  await fixture.run('a');
  await fixture.event('run.finished', ({ outcome }) => outcome === 'done');
  assert.equal(await unrecorded('touch a', 'test -e a'), 0);
  assert.equal(await unrecorded('touch a b', 'test -e a'), 1);
  assert.equal(await unrecorded('touch a', 'test -f a'), 1);
  assert.equal(await unrecorded('touch a b', 'test -e a', 'notrun'), 0);
});

test('a record from a run without a plan keeps the versions of the older one', () => {
  const older = { format: 1, recordedAt: '', host: '', versions: { etcd: '1', go: '1' }, steps: {} } as const;
  const merged = (versions: Record<string, string>) =>
    mergeRecords(testBook({}), older, { ...older, versions }).versions;
  assert.deepEqual(merged({}), older.versions);
  assert.deepEqual(merged({ etcd: '2' }), { etcd: '2', go: '1' });
});

test('a damaged record is named instead of being taken for an empty one, which would be overwritten', t => {
  const book = bookFolder(t, { 'content/record.json': '<<<<<<< HEAD' });
  assert.throws(() => readBookRecord(book), /record\.json can't be read/);
});
