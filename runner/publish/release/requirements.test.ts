import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { testFolder } from '../../../software/testing/folder.ts';
import { compileBook } from '../../book/compile.ts';
import { notePass } from './passes.ts';
import { requirementsOf } from './requirements.ts';

const pins = (x: string, xy: string) => `${x.repeat(64)}  x/file\n${xy.repeat(64)}  x-y/file\n`;

const page = (id: string, { prose = '', attributes = '', text = 'true' } = {}) =>
  `---\ntitle: T\n---\n${prose}\n\n\`\`\`sh gate="${id}" on="workstation" ${attributes}\n${text}\n\`\`\`\n`;

const FILES = {
  'content/release.yaml': `
- { suite: a, title: A, tests: A, source: e2e/a/suite.ts, chapters: [part/one, part/own], pins: [x], pages: [part/own] }
- { suite: b, title: B, tests: B, source: e2e/b/suite.ts, chapters: [part], uses: ['runner/b/**'] }`,
  'content/docs/part/one.mdx': page('one'),
  'content/docs/part/one-more.mdx': page('two'),
  'content/docs/part/own.mdx': page('own'),
  'package.json': '{ "version": "1", "dependencies": { "x": "1" } }',
  'e2e/a/suite.ts': "import './trial.ts';",
  'e2e/a/trial.ts': '',
  'e2e/b/suite.ts': '',
  'runner/cli/main.ts': "import('../b/x.ts');",
  'runner/run.ts': "import './b/shared.ts';",
  'runner/b/shared.ts': '',
  'runner/b/x.ts': '',
  'software/optional.SHA256SUMS': pins('1', '1'),
};

const CHANGES: [string, Record<string, string>, string[]][] = [
  [
    'prose',
    { 'content/docs/part/one.mdx': page('one', { prose: '## New\n\nWords.' }), 'lab/README.md': '' },
    [],
  ],
  ['a quick test', { 'runner/x.test.ts': '' }, []],
  ["the edition's number", { 'package.json': '{ "version": "2", "dependencies": { "x": "1" } }' }, []],
  ['a library', { 'package.json': '{ "version": "1", "dependencies": { "x": "2" } }' }, ['a', 'b']],
  ["a step's limit", { 'content/docs/part/one.mdx': page('one', { attributes: 'settle="1m"' }) }, ['a', 'b']],
  ['a later step', { 'content/docs/part/one-more.mdx': page('two', { text: 'false' }) }, ['b']],
  ['a page that one suite names', { 'content/docs/part/own.mdx': page('own', { text: 'false' }) }, ['a']],
  ['the program', { 'software/image/script': '' }, ['a', 'b']],
  ['a part that one suite uses', { 'runner/b/x.ts': ';' }, ['b']],
  ['a file of that part which the rest imports', { 'runner/b/shared.ts': ';' }, ['a', 'b']],
  ['a pin that one suite names', { 'software/optional.SHA256SUMS': pins('2', '1') }, ['a']],
  ['another pin', { 'software/optional.SHA256SUMS': pins('1', '2') }, ['a', 'b']],
  ["a suite's import", { 'e2e/a/trial.ts': ';' }, ['a']],
  ["a suite's script", { 'e2e/b/trial.sh': '' }, ['b']],
];

async function requirementsIn(checkout: string, files: Record<string, string>) {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(checkout, name)), { recursive: true });
    writeFileSync(join(checkout, name), text);
  }
  return requirementsOf(checkout, await compileBook(checkout));
}

for (const [what, changed, spoiled] of CHANGES) {
  test(`in another checkout, a change of ${what} spoils ${spoiled.length} of two passes`, async t => {
    const other = testFolder(t);
    assert.ok((await requirementsIn(other, FILES)).every(({ isMet }) => !isMet));
    for (const { suite, digest } of await requirementsIn(testFolder(t), FILES))
      notePass(other, suite, { day: '2026-01-01', digest });
    const left = (await requirementsIn(other, changed)).filter(({ isMet }) => !isMet);
    assert.deepEqual(
      left.map(({ suite }) => suite),
      spoiled,
    );
  });
}
