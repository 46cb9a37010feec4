import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { testFolder } from '../../software/testing/folder.ts';
import { compileBook } from './compile.ts';
import { cachedManifest } from './manifest-cache.ts';

test('the cache never gives a text that the page no longer has', async t => {
  const book = testFolder(t);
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
  const read = async () => (await compileBook(book)).steps[0]!.text.trim();

  write('one');
  const first = await compileBook(book);
  assert.deepEqual(await cachedManifest(book, () => assert.fail('compiled again')), first);
  write('two');
  assert.equal(await read(), 'two');

  writeFileSync(join(book, 'node_modules/.cache/kfs-manifest'), 'damaged');
  await cachedManifest(book, () => {
    write('edited meanwhile');
    return compileBook(book);
  });
  write('two');
  assert.equal(await read(), 'two');
});
