import assert from 'node:assert/strict';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { execa } from 'execa';
import { eventually } from '../../base/testing/eventually.ts';
import { testFolder } from '../../software/testing/folder.ts';
import { resultsOf } from './results.ts';

/** Node's runner with one file of tests. */
function start(t: TestContext, tests: string) {
  const cwd = testFolder(t);
  writeFileSync(join(cwd, 'a.test.mjs'), `import { describe, test } from 'node:test';\n${tests}`);
  const reporter = `--test-reporter=${join(import.meta.dirname, 'results.ts')}`;
  // Inside a test, Node's runner would take itself for one of its files.
  const env = { NODE_TEST_CONTEXT: undefined };
  const runner = execa(process.execPath, ['--test', reporter, 'a.test.mjs'], { cwd, env, reject: false });
  return { cwd, runner, results: runner.then(({ stdout, exitCode }) => resultsOf(stdout, exitCode ?? 1)) };
}

test("a test that fails, is late, or can't run is a failure, named in one line with its cause", async t => {
  const { results } = start(
    t,
    `describe('fine', () => { test('good', () => {}); });
    describe('group', () => { test('bad', () => { throw new Error('no\\nmore'); }); });
    test('late', { timeout: 20 }, () => new Promise(done => setTimeout(done, 500)));
    test('browser', { skip: 'no Chromium' }, () => {});
    describe('machines', { skip: 'no lab' }, () => { test('boot', () => {}); });
    test.skip('empty');
    test('slow', { skip: 'takes minutes: kfs test --full' }, () => {});`,
  );
  assert.deepEqual(await results, {
    passed: 1,
    failed: 5,
    failures: [
      'a.test.mjs: bad: no',
      'a.test.mjs: late: test timed out after 20ms',
      "a.test.mjs: browser: didn't run: no Chromium",
      "a.test.mjs: machines: didn't run: no lab",
      "a.test.mjs: empty: didn't run",
    ],
  });
});

test('a file that fails after its tests have ended is a failure', async t => {
  const { results } = start(t, "test('a', () => {}); process.on('exit', () => { process.exitCode = 3; });");
  assert.equal((await results).failed, 1);
});

test('a file that has left something open is named when the runner is stopped', async t => {
  const { cwd, runner, results } = start(
    t,
    "setTimeout(() => {}, 120_000); (await import('node:fs')).writeFileSync('begun', '');",
  );
  await eventually(() => existsSync(join(cwd, 'begun')));
  runner.kill();
  assert.equal((await results).failures?.[0], "a.test.mjs: didn't end");
});

test('a runner that ends badly without naming a failed test still fails', () => {
  assert.deepEqual(resultsOf('', 1).failures, ['the test runner ended with status 1']);
});
