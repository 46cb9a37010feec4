import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { replaceFile } from '../../base/replace-file.ts';
import { compileBook } from './compile.ts';
import { cachedManifest } from './manifest-cache.ts';
import { bookFolder, fence } from './testing/books.ts';

test('the cache never gives a text that the page no longer has', async t => {
  const outline = 'parts: [{ slug: part, title: P, chapters: [{ slug: one, title: O }] }]';
  const book = bookFolder(t, { 'content/book.yaml': outline, 'node_modules/a': '' });
  const write = (text: string) =>
    replaceFile(join(book, 'content/docs/part/one.mdx'), fence('gate="a" on="workstation"', text));
  const cached = (compile = () => compileBook(book)) => cachedManifest(book, compile, book);
  const read = async () => (await cached()).steps[0]!.text.trim();

  write('one');
  const first = await cached();
  assert.deepEqual(await cached(() => assert.fail('compiled again')), first);
  write('two');
  assert.equal(await read(), 'two');

  writeFileSync(join(book, 'node_modules/.cache/kfs-manifest'), 'damaged');
  await cached(() => {
    write('edited meanwhile');
    return compileBook(book);
  });
  write('two');
  assert.equal(await read(), 'two');

  write('three');
  await cached(async () => first);
  assert.equal((await compileBook(book)).steps[0]!.text.trim(), 'three', "another book's cache was trusted");
});
