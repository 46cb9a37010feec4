/** A small book, printed by the command and read with Poppler's programs, as any reader of PDFs sees it. */

import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { before, test } from 'node:test';
import { promisify } from 'node:util';
import { replaceFile } from '../../../base/replace-file.ts';
import { tempFolder } from '../../../base/testing/temp-folder.ts';
import { CHECKOUT } from '../../state.ts';

const KFS = join(CHECKOUT, 'cli', 'main.ts');

const LONG = `echo ${Array.from({ length: 30 }, (_, i) => `word-${i}`).join(' ')} the-very-end`;
const FILES = {
  'book.yaml': `title: "A Book, Printed"
repository: https://example.org/ada/book
parts:
  - slug: part
    title: The part
    chapters:
      - { slug: first, title: The first chapter, pages: [{ slug: later, title: Its later page }] }
      - { slug: second, title: The second chapter }
      - { slug: größe, title: Größe }
  - slug: appendices
    title: Appendices
    chapters:
      - { slug: glossary, title: Glossary }
`,
  'glossary.yaml': 'Quorum: More than half.\n',
  'docs/appendices/01-glossary.mdx':
    "---\ntitle: Glossary\n---\n\nimport Glossary from '../../../components/prose/Glossary.astro';\n\n<Glossary />\n",
  'docs/part/01-first.mdx': `---
title: The first chapter
---

Go to [the place](/part/second/#the-place) or to [the web](https://example.org/there).

<Fold title="Rarely needed" when="you replace a machine">

\`\`\`sh step="long" on="workstation"
${LONG}
\`\`\`

\`\`\`sh check="long"
test -e folded-away
\`\`\`

</Fold>
`,
  'docs/index.mdx':
    "---\ntitle: A book\ntemplate: splash\n---\n\nimport Cover from '../../components/prose/Cover.astro';\nimport GetProject from '../../components/prose/GetProject.astro';\n\n<Cover />\n\n<GetProject />\n",
  'docs/part/011-later.mdx':
    "---\ntitle: Its later page\n---\n\nimport GetProject from '../../../components/prose/GetProject.astro';\n\n<GetProject />\n",
  'docs/part/03-größe.mdx': '---\ntitle: Größe\n---\n\nBig.\n',
  'docs/part/02-second.mdx': `---
title: The second chapter
---

${'A paragraph that fills the sheet.\n\n'.repeat(60)}
## The place

Arrived. ${'A <Term>quorum</Term>. '.repeat(60)}
`,
};

const folder = tempFolder();
const desk = join(folder, 'desk');
const pdf = join(desk, 'a-book-printed.pdf');
const argv = [KFS, 'build', '--book', join(folder, 'book'), '--pdf'];

const run = async (program: string, ...args: string[]): Promise<string> =>
  (await promisify(execFile)(program, args, { cwd: desk })).stdout;
/** The text of each sheet, the first at 1. */
const sheets = async (): Promise<string[]> => [
  '',
  ...(await run('pdftotext', '-layout', pdf, '-')).split('\f'),
];

before(async () => {
  for (const [name, text] of Object.entries(FILES)) replaceFile(join(folder, 'book/content', name), text);
  mkdirSync(desk);
  const said = JSON.parse(await run(process.execPath, ...argv, '--paper', 'letter', '--json'));
  assert.equal(said.out, pdf);
  assert.equal(said.pages, (await sheets()).length - 2);
});

test('the contents name the sheet on which each page begins, and that sheet has the number', async () => {
  const text = await sheets();
  const contents = text.findIndex(sheet => sheet.includes('Contents'));
  for (const title of ['The first chapter', 'Its later page', 'The second chapter', 'Größe']) {
    const [, number] = new RegExp(`${title}\\s+(\\d+)$`, 'm').exec(text[contents] ?? '') ?? [];
    const sheet = text[Number(number)] ?? '';
    assert.match(sheet, new RegExp(`^ *${title}$`, 'm'));
    assert.match(sheet.trimEnd(), new RegExp(`\\n *${number}$`));
  }
});

test('links lead to the place in the book or to the web, and the outline to the headings', async () => {
  const text = await sheets();
  const place = text.findIndex(sheet => sheet.includes('Arrived.'));
  const xml = await run('pdftohtml', '-xml', '-i', '-stdout', pdf);
  assert.match(xml, new RegExp(`<a href="[^"]*#${place}">the place</a>`));
  assert.match(xml, /<a href="https:\/\/example.org\/there">the web<\/a>/);
  assert.match(xml, new RegExp(`<item page="${place}">The place</item>`));
});

test('a cross-reference names its sheet, and the index those of terms and steps', async () => {
  const text = await sheets();
  const sheetWith = (words: string) => text.findIndex(sheet => sheet.includes(words));
  const [place, start] = [sheetWith('Arrived.'), sheetWith('Go to')];
  assert.match(text[start]!, new RegExp(`the place\\s*\\(p\\.\\s${place}\\)\\s*or to the web\\.`));
  const index = text[Number(/Index\s+(\d+)$/m.exec(text[sheetWith('Contents')]!)?.[1])] ?? '';
  assert.match(index, new RegExp(`Quorum, ${place}, ${sheetWith('More than half')}$`, 'm'));
  assert.match(index, new RegExp(`long ?, ${start}$`, 'm'));
});

test('the site offers the PDF that was printed here, and the repository that the book names', async () => {
  const out = join(folder, 'site');
  await run(process.execPath, ...argv.slice(0, -1), '--out', out, '--base', '/book/');
  const html = (page: string) => readFileSync(join(out, page, 'index.html'), 'utf8');
  assert.match(html(''), /href="\/book\/a-book-printed\.pdf"/);
  assert.deepEqual(readFileSync(join(out, 'a-book-printed.pdf')), readFileSync(pdf));
  assert.match(html(''), /git clone https:\/\/example\.org\/ada\/book\.git/);
  assert.match(html('part/later'), /data-code="git clone https:\/\/example\.org\/ada\/book\.git/);
  assert.match(
    html('part/later'),
    /"https:\/\/example\.org\/ada\/book\/edit\/main\/content\/docs\/part\/011-later\.mdx"/,
  );
});

test('a long line of code is there to its end, within the sheet; a folded step and its check are open', async () => {
  const words = (await run('pdftotext', '-bbox', pdf, '-')).matchAll(/xMax="([\d.]+)".*>(.*)<\/word>/g);
  const edges = new Map([...words].map(([, xMax, word]) => [word, Number(xMax)]));
  for (const word of [...LONG.split(' '), 'folded-away'])
    assert.ok((edges.get(word) ?? Infinity) < 612 - 50, `${word} ends at ${edges.get(word)}`);
});

test('the paper is the one asked for, and nothing of the runner is on it', async () => {
  assert.match(await run('pdfinfo', pdf), /Page size: +612 x 792 pts/);
  assert.doesNotMatch((await sheets()).join(), /To run the steps from this page|Copy to clipboard|Search/);
});

test('a file that is no PDF stays, and the command says so before it begins', async () => {
  const letter = join(desk, 'letter.txt');
  writeFileSync(letter, 'dear');
  await assert.rejects(run(process.execPath, ...argv, letter), { code: 3, stderr: /is not a PDF/ });
  assert.equal(readFileSync(letter, 'utf8'), 'dear');
});

test('Ctrl-C leaves nothing behind', async () => {
  const own = mkdtempSync(join(folder, 'tmp-'));
  const kfs = spawn(process.execPath, [...argv, join(own, 'x.pdf')], {
    env: { ...process.env, TMPDIR: own },
  });
  await once(kfs.stderr, 'data');
  kfs.kill('SIGINT');
  assert.deepEqual(await once(kfs, 'exit'), [130, null]);
  assert.deepEqual(readdirSync(own), []);
});
