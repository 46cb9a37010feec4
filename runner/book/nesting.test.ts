import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compileChapter } from './chapter.ts';
import { parseChapter } from './parse.ts';
import { stepTexts } from './rules/rule.ts';
import { shellPrograms } from './rules/shell-programs.ts';
import { parseShell } from './shell/parse.ts';
import { fence } from './testing/books.ts';

test('a page that nests too deeply gets a finding with its place', () => {
  const { findings } = parseChapter(`Text.\n\n{${'('.repeat(20_000)}1${')'.repeat(20_000)}}\n`, 'page.mdx');
  assert.partialDeepStrictEqual(findings, [{ rule: 'syntax', place: { file: 'page.mdx', line: 3 } }]);
});

test('so does a script that nests keywords', async () => {
  const opens = ['if true; then ', 'f() ', 'case a in b) '];
  const page = opens.map((open, index) => fence(`show="s${index}" on="all"`, open.repeat(20_000))).join('');
  const { findings } = await shellPrograms(stepTexts([compileChapter(page, 'page.mdx')]));
  assert.deepEqual(
    findings.map(({ place, what }) => `${place.line} ${what}`),
    opens.map((_, index) => `${3 * index + 2} the text of \`s${index}\` is nested too deeply`),
  );
});

test('no nesting of brackets in a script overflows the stack', () => {
  for (const open of ['$(echo ', '( ', '{ ', '$' + '{a:-', '<('])
    assert.ok(parseShell(open.repeat(1000)).isTooDeep, open);
  assert.equal(parseShell('a=('.repeat(20_000)).pipelines.length, 1);
});
