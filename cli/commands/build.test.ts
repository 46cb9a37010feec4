import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { Command } from 'commander';
import { replaceFile } from '../../base/replace-file.ts';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { buildSite } from '../../runner/publish/build-site.ts';
import { register } from './build.ts';

const folder = tempFolder();

function bookOf(name: string, chapter: string): string {
  replaceFile(join(folder, name, 'content/docs/part/01-chapter.mdx'), chapter);
  return join(folder, name);
}
const page = (text: string): string => `---\ntitle: A chapter\n---\n\n${text}\n`;
const html = (out: string): string => readFileSync(join(out, 'part', 'chapter', 'index.html'), 'utf8');

test('books that are built at the same time do not meet, and each replaces its own site', async () => {
  const names = ['one', 'two'];
  const outs = names.map(name => join(folder, `${name}-site`));
  await Promise.all(
    names.map((name, i) =>
      buildSite({ book: bookOf(name, page(`Text of ${name}.`)), base: 'sub', out: outs[i] as string }),
    ),
  );
  for (const [i, name] of names.entries())
    assert.match(html(outs[i] as string), new RegExp(`Text of ${name}\\.`));
  await buildSite({ book: bookOf('one', page('Another text.')), base: '/', out: outs[0] as string });
  assert.match(html(outs[0] as string), /Another text\./);
  assert.ok(existsSync(join(outs[0] as string, 'index.html')), 'a book without a start page gets one');
});

test('a book outside the checkout imports what Starlight and this book offer, and its own comes first', async () => {
  const out = join(folder, 'importing');
  const imports = [
    "import { Card } from '@astrojs/starlight/components';",
    "import Words from '../../../components/prose/Words.astro';",
    "import Own from '../../../components/Own.astro';",
  ];
  const book = bookOf(
    'five',
    page(
      `${imports.join('\n')}\n\n<Card title="A card">It is there.</Card>\n\n<Words text="of \`theirs\`" /><Own />`,
    ),
  );
  mkdirSync(join(book, 'components'));
  writeFileSync(join(book, 'components', 'Own.astro'), '<b>of its own</b>');
  await buildSite({ book, base: '/', out });
  assert.match(html(out), /<article class="card[\s\S]*It is there\./);
  assert.match(html(out), /of <code[^>]*>theirs<\/code>[\s\S]*<b>of its own<\/b>/);
});

test('a folder that is no site is not replaced', async () => {
  const out = join(folder, 'documents');
  mkdirSync(out);
  writeFileSync(join(out, 'letter.txt'), 'dear');
  const refused = buildSite({ book: bookOf('three', page('x')), base: '/', out });
  await assert.rejects(refused, { code: 'refused' });
  assert.equal(readFileSync(join(out, 'letter.txt'), 'utf8'), 'dear');
});

test('a chapter that does not compile leaves the site that was there', async () => {
  const out = join(folder, 'kept');
  await buildSite({ book: bookOf('four', page('It works.')), base: '/', out });
  const broken = bookOf('four', page('```sh step="x" on="nowhere"\ntrue\n```'));
  await assert.rejects(buildSite({ book: broken, base: '/', out }), {
    code: 'book-invalid',
    message: /01-chapter\.mdx:5:16: .*unknown role/,
  });
  assert.match(html(out), /It works\./);
});

test('--base takes only a path, and --site only the address of a directory', () => {
  const parse = (...args: string[]) => {
    const cli = new Command().exitOverride().configureOutput({ writeErr: () => {} });
    register(cli);
    cli.commands[0]?.parseOptions(args);
  };
  for (const base of ['', '/', 'book', '/~ada/book-1.1/']) parse('--base', base);
  for (const base of [
    'https://example.org/book/',
    'example.org/book',
    '//example.org',
    './book',
    '/a/../b',
    '/a#b',
  ])
    assert.throws(() => parse('--base', base), /--site/, base);
  parse('--site', 'https://example.org');
  assert.throws(() => parse('--site', 'https://example.org/book/index.html'), /directory/);
});
