import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { compileChapter } from './chapter.ts';
import { compileBook } from './compile.ts';
import { type Finding, formatFinding } from './finding.ts';
import { lintBook } from './lint.ts';
import type { Linted } from './rules/linter.ts';
import { unlessPassed } from './rules/passed.ts';
import { stepTexts } from './rules/rule.ts';
import { bookFolder, fence, step } from './testing/books.ts';

const options = { variables: [{ name: 'KFS_CLUSTER' }], shellcheck: '/nowhere/shellcheck' };
const known = { ids: [], file: import.meta.filename };

test('a sound book has no findings', async context => {
  const dir = bookFolder(context, {
    'content/book.yaml':
      'title: B\nparts:\n  - { slug: one, title: One, chapters: [{ slug: a, title: A }] }\n  - { slug: appendices, title: End, chapters: [{ slug: glossary, title: Glossary }] }\n',
    'content/glossary.yaml': 'quorum: A majority.\nFirst boot: Once.\n',
    'content/docs/one/a.mdx': `---\ntitle: A\ndescription: d\n---\n\n## Go\n\n[x](/progress/) [y](/appendices/glossary/#first-boot) [z](/file.txt) [w](#go)\n\n${step('go', 'echo "$KFS_CLUSTER"')}`,
    'content/docs/appendices/glossary.mdx': '---\ntitle: Glossary\ndescription: d\n---\n\nx\n',
    'pages/progress.astro': '',
    'public/file.txt': '',
  });
  const { findings, chapters, steps, notices } = await lintBook(dir, options);
  assert.deepEqual([findings.map(formatFinding), chapters, steps, notices.length], [[], 2, 1, 1]);
});

test('of a chapter that cannot be read only the reason is told, and nothing that may well be in it', async context => {
  const dir = bookFolder(context, {
    'one/a.mdx': `---\ntitle: A\ndescription: d\n---\n\nReplace <name> by yours.\n\n## Go\n\n${step('go', 'x')}`,
    'one/b.mdx': `---\ntitle: B\ndescription: d\n---\n\n[x](/one/a/#go)\n\n${step('on', 'x', 'on="first" needs="go"')}`,
    'one/c.mdx': '---\ntitle: a: b\n---\n\nx\n',
  });
  const { findings } = await lintBook(dir, options);
  assert.deepEqual(
    findings.map(({ rule, place, what }) => `${place.file}:${place.line} ${rule}: ${what}`),
    [
      "one/a.mdx:6 syntax: the chapter isn't valid MDX",
      "one/c.mdx:2 frontmatter: the frontmatter isn't valid YAML",
    ],
  );
});

test('a here-document that a line of backticks has cut short is refused, not written in part', async context => {
  const text = 'install -D -m 0644 /dev/stdin /tmp/notes <<EOF\nfirst\n```\nlast\n```\nEOF';
  const book = (ticks: string) =>
    bookFolder(context, {
      'one/a.mdx': `---\ntitle: A\ndescription: d\n---\n\n${ticks}sh step="write" on="workstation"\n${text}\n${ticks}\n\n${fence('check="write"', 'true')}`,
    });
  await assert.rejects(compileBook(book('```')), {
    code: 'book-invalid',
    message: /^the fence of `write` ends within a here-document/,
    place: { file: 'one/a.mdx', line: 9, column: 1 },
  });
  assert.equal((await compileBook(book('````'))).steps[0]?.text, `${text}\n`);
});

test('every rule is asked, and findings come in the order of the pages', async context => {
  const text = `set -e \nexit\nif\n\techo $KFS_WRONG >/etc/x\n./hidden\ncat a.key`;
  const dir = bookFolder(context, {
    'one/a.mdx': `# Title\r\n\n[x](/nowhere/)\n\n${step('go', text)}\n${fence('show="go" on="nowhere"', '')}\n${step('plug', 'x', 'on="first" hands="1m"')}`,
  });
  const { findings } = await lintBook(dir, { ...options, known });
  assert.deepEqual(
    findings.map(({ rule, place }) => `${place.file}:${place.line} ${rule}`),
    [
      'one/a.mdx:1 frontmatter',
      'one/a.mdx:1 heading',
      'one/a.mdx:1 crlf',
      'one/a.mdx:3 link',
      'one/a.mdx:6 exit-or-set',
      'one/a.mdx:6 trailing-blanks',
      'one/a.mdx:7 exit-or-set',
      'one/a.mdx:9 tab',
      'one/a.mdx:9 variable',
      'one/a.mdx:9 file-form',
      'one/a.mdx:10 black-box',
      'one/a.mdx:11 secret',
      'one/a.mdx:11 shell-syntax',
      'one/a.mdx:18 fence',
      'one/a.mdx:18 step-duplicate',
      'one/a.mdx:18 place',
      'one/a.mdx:23 hands',
    ],
  );
  assert.equal(
    formatFinding(findings[6]!),
    'one/a.mdx:7:1: `exit` in a step; it would close the shell of a reader who pastes; let a command fail instead, or use a subshell ( … ) [exit-or-set]',
  );
});

test("our own conventions don't bother somebody else's book", async context => {
  const text = 'echo 1 >/etc/x\n/usr/local/bin/deploy\nsudo systemctl restart nginx';
  const lesson = fence('event="tidy" on="all" optional="lesson"', 'kubectl delete namespace demo');
  const dir = bookFolder(context, { 'a.mdx': `---\ntitle: A\n---\n\n${step('go', text)}\n${lesson}` });
  const rules = async (more = {}) =>
    (await lintBook(dir, { ...options, ...more })).findings.map(({ rule }) => rule);
  assert.deepEqual(await rules(), []);
  assert.deepEqual(await rules({ known }), ['frontmatter', 'file-form', 'black-box', 'own-namespace']);
});

test('a text that has passed the linters is spared them, until it or one of them changes', async context => {
  const dir = bookFolder(context, {});
  const program = join(dir, 'linter');
  let notices: string[] = [];
  const linted = async (version: string, texts: string[], result: Linted = { findings: [] }) => {
    writeFileSync(program, `#!/bin/sh\necho ${version}`, { mode: 0o755 });
    const page = texts.map((text, index) => fence(`show="s${index}" on="all"`, text)).join('');
    let given: string[] = [];
    const results = await unlessPassed(
      join(dir, 'cache'),
      [program],
      stepTexts([compileChapter(page, 'a.mdx')]),
      async some => {
        given = some.map(({ text }) => text.trim());
        return [result];
      },
    );
    notices = results.flatMap(({ notice }) => notice ?? []);
    return given;
  };
  assert.deepEqual(await linted('0', ['a'], { findings: [], notice: 'missing' }), ['a']);
  assert.deepEqual([await linted('0', ['a']), notices], [[], ['missing']]);
  assert.deepEqual([await linted('0', ['a']), notices], [[], ['missing']]);
  assert.deepEqual([await linted('1', ['a']), notices], [['a'], []]);
  assert.deepEqual(await linted('1', ['a', 'b'], { findings: [{} as Finding] }), ['b']);
  assert.deepEqual(await linted('1', ['a', 'b']), ['b']);
  assert.deepEqual(await linted('1', ['a', 'b']), []);
  assert.deepEqual(await linted('2', ['a', 'b']), ['a', 'b']);
});
