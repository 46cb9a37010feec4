import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { compileBook } from './compile.ts';
import { cachedManifest } from './manifest-cache.ts';
import { bookFolder } from './testing/books.ts';

test('the cache never gives a text that the page no longer has', async t => {
  const book = bookFolder(t, {});
  for (const name of ['node_modules', 'content/docs/part']) mkdirSync(join(book, name), { recursive: true });
  writeFileSync(
    join(book, 'content/book.yaml'),
    'parts: [{ slug: part, title: P, chapters: [{ slug: one, title: O }] }]',
  );
  const write = (text: string) =>
    writeFileSync(
      join(book, 'content/docs/part/one.mdx'),
      `\`\`\`sh gate="a" on="workstation"\n${text}\n\`\`\`\n`,
    );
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
