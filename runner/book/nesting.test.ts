import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseChapter } from './parse.ts';
import { parseShell } from './shell/parse.ts';
import { commandsOf } from './shell/tree.ts';

test('a page that nests too deeply gets a finding with its place', () => {
  const { findings } = parseChapter(`Text.\n\n{${'('.repeat(20_000)}1${')'.repeat(20_000)}}\n`, 'page.mdx');
  assert.partialDeepStrictEqual(findings, [{ rule: 'syntax', place: { file: 'page.mdx', line: 3 } }]);
});

test('no nesting of a script overflows the stack', () => {
  for (const open of [
    '$(echo ',
    'if true; then ',
    '( ',
    '{ ',
    'f() ',
    'a=(',
    '$' + '{a:-',
    'case a in b) ',
    '<(',
  ])
    assert.ok([...commandsOf(parseShell(open.repeat(20_000)))].length > 0, open);
});
