/** A small book, printed by the command and read with Poppler's programs, as any reader of PDFs sees it. */

import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { promisify } from 'node:util';
import { missingPackages } from '../../../base/host-packages.ts';
import { CHECKOUT } from '../../state.ts';
import { PRINTER_PACKAGES } from './chromium.ts';

const KFS = join(CHECKOUT, 'runner', 'cli', 'main.ts');
const lacks = missingPackages(PRINTER_PACKAGES).map(item => item.package);
const skip = lacks.length > 0 && `this host lacks ${lacks.join(', ')}`;

const LONG = `echo ${Array.from({ length: 30 }, (_, i) => `word-${i}`).join(' ')} the-very-end`;
const FILES = {
  'book.yaml': `title: "A Book, Printed"
parts:
  - slug: part
    title: The part
    chapters:
      - { slug: first, title: The first chapter, pages: [{ slug: later, title: Its later page }] }
      - { slug: second, title: The second chapter }
      - { slug: größe, title: Größe }
`,
  'docs/part/01-first.mdx': `---
title: The first chapter
---

Go to [the place](/part/second/#the-place) or to [the web](https://example.org/there).

\`\`\`sh step="long" on="workstation"
${LONG}
\`\`\`

\`\`\`sh check="long"
test -e folded-away
\`\`\`
`,
  'docs/part/011-later.mdx': '---\ntitle: Its later page\n---\n\nLater.\n',
  'docs/part/03-größe.mdx': '---\ntitle: Größe\n---\n\nBig.\n',
  'docs/part/02-second.mdx': `---
title: The second chapter
---

${'A paragraph that fills the sheet.\n\n'.repeat(60)}
## The place

Arrived.
`,
};

const folder = mkdtempSync(join(tmpdir(), 'kfs-print-'));
after(() => rmSync(folder, { recursive: true, force: true }));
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
  for (const [name, text] of Object.entries(FILES)) {
    const file = join(folder, 'book', 'content', name);
    mkdirSync(join(file, '..'), { recursive: true });
    writeFileSync(file, text);
  }
  mkdirSync(desk);
  if (skip) return;
  const said = JSON.parse(await run(process.execPath, ...argv, '--paper', 'letter', '--json'));
  assert.equal(said.out, pdf);
  assert.equal(said.pages, (await sheets()).length - 2);
});

test('the contents name the sheet on which each page begins, and that sheet has the number', {
  skip,
}, async () => {
  const text = await sheets();
  const contents = text.findIndex(sheet => sheet.includes('Contents'));
  for (const title of ['The first chapter', 'Its later page', 'The second chapter', 'Größe']) {
    const [, number] = new RegExp(`${title}\\s+(\\d+)$`, 'm').exec(text[contents] ?? '') ?? [];
    const sheet = text[Number(number)] ?? '';
    assert.match(sheet, new RegExp(`^ *${title}$`, 'm'));
    assert.match(sheet.trimEnd(), new RegExp(`\\n *${number}$`));
  }
});

test('links lead to the place in the book or to the web, and the outline to the headings', {
  skip,
}, async () => {
  const text = await sheets();
  const place = text.findIndex(sheet => sheet.includes('Arrived.'));
  const xml = await run('pdftohtml', '-xml', '-i', '-stdout', pdf);
  assert.match(xml, new RegExp(`<a href="[^"]*#${place}">the place</a>`));
  assert.match(xml, /<a href="https:\/\/example.org\/there">the web<\/a>/);
  assert.match(xml, new RegExp(`<item page="${place}">The place</item>`));
});

test('a long line of code is there to its end, within the sheet; a folded check is open', {
  skip,
}, async () => {
  const words = (await run('pdftotext', '-bbox', pdf, '-')).matchAll(/xMax="([\d.]+)".*>(.*)<\/word>/g);
  const edges = new Map([...words].map(([, xMax, word]) => [word, Number(xMax)]));
  for (const word of [...LONG.split(' '), 'folded-away'])
    assert.ok((edges.get(word) ?? Infinity) < 612 - 50, `${word} ends at ${edges.get(word)}`);
});

test('the paper is the one asked for, and nothing of the runner is on it', { skip }, async () => {
  assert.match(await run('pdfinfo', pdf), /Page size: +612 x 792 pts/);
  assert.doesNotMatch((await sheets()).join(), /without its runner|Copy to clipboard|Search/);
});

test('a file that is no PDF stays, and the command says so before it begins', async () => {
  const letter = join(desk, 'letter.txt');
  writeFileSync(letter, 'dear');
  await assert.rejects(run(process.execPath, ...argv, letter), { code: 3, stderr: /is not a PDF/ });
  assert.equal(readFileSync(letter, 'utf8'), 'dear');
});

test('Ctrl-C leaves nothing behind', { skip }, async () => {
  const own = mkdtempSync(join(folder, 'tmp-'));
  const kfs = spawn(process.execPath, [...argv, join(own, 'x.pdf')], {
    env: { ...process.env, TMPDIR: own },
  });
  await once(kfs.stderr, 'data');
  kfs.kill('SIGINT');
  assert.deepEqual(await once(kfs, 'exit'), [130, null]);
  assert.deepEqual(readdirSync(own), []);
});
