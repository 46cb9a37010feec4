import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { replaceFile } from '../../base/replace-file.ts';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { resultsOf } from './results.ts';
import { writePrograms } from './shared-process.ts';

const IMPORTS = `import assert from 'node:assert/strict';
import { after, beforeEach, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
`;

const FILES = {
  'part/first.test.ts': `
    process.env.LEFT = 'behind';
    globalThis.seen = [];
    beforeEach(() => seen.push('before'));
    after(() => seen.push('after'));
    test('waits', () => sleep(20).then(() => seen.push('waited')));
    await sleep(1);
    test('fails late', () => sleep(20).then(() => assert.fail('wrong')));`,
  'part/broken.test.ts': `throw new Error('at the top');`,
  'part/deep/last.test.ts': `
    test('follows', () => assert.deepEqual(seen, ['before', 'waited', 'before', 'after']));
    test('has a clean environment', () => assert.equal(process.env.LEFT, undefined));`,
  'other/apart.test.ts': `
    test('has its own process', () => assert.equal(globalThis.seen, definedLater));
    const definedLater = undefined;`,
};

test('files that share a process keep their hooks and variables to themselves, and each failure is named', async t => {
  const cwd = tempFolder(t);
  for (const [file, text] of Object.entries(FILES)) replaceFile(join(cwd, file), IMPORTS + text);
  const reporter = `--test-reporter=${join(import.meta.dirname, 'results.ts')}`;
  const { stdout, exitCode } = await execa(
    process.execPath,
    ['--test', reporter, ...writePrograms(Object.keys(FILES), cwd)],
    { cwd, reject: false, env: { NODE_TEST_CONTEXT: undefined } },
  );
  assert.deepEqual(resultsOf(stdout, exitCode!), {
    passed: 4,
    failed: 2,
    failures: ['part/first.test.ts: fails late: wrong', 'part/broken.test.ts: at the top'],
  });
});
