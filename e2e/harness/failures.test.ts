import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { type TestContext, test } from 'node:test';
import { eventually } from '../../runner/machine/testing/sshd.ts';
import { resultsOf } from './passed/results.ts';

/** Node's runner with one file of tests. */
function start(t: TestContext, tests: string) {
  const cwd = mkdtempSync(join(tmpdir(), 'kfs-failures-'));
  writeFileSync(join(cwd, 'a.test.mjs'), `import { test } from 'node:test';\n${tests}`);
  // Inside a test, Node's runner would take itself for one of its files.
  const { NODE_TEST_CONTEXT, ...env } = process.env;
  const reporter = `--test-reporter=${join(import.meta.dirname, 'passed', 'results.ts')}`;
  const runner = spawn(process.execPath, ['--test', reporter, 'a.test.mjs'], { cwd, env });
  t.after(() => {
    runner.kill();
    rmSync(cwd, { recursive: true });
  });
  return { cwd, runner, failures: text(runner.stdout).then(report => resultsOf(report, 1).failures) };
}

test('a test that fails is named in one line, with its file and the reason', async t => {
  const { failures } = start(
    t,
    "test('good', () => {}); test('bad', () => { throw new Error('no\\nmore'); });",
  );
  assert.deepEqual(await failures, ['a.test.mjs: bad: no']);
});

test('a file that has left something open is named when the runner is stopped', async t => {
  const { cwd, runner, failures } = start(
    t,
    "setTimeout(() => {}, 60_000); (await import('node:fs')).writeFileSync('begun', '');",
  );
  await eventually(() => existsSync(join(cwd, 'begun')));
  runner.kill();
  assert.equal((await failures)[0], "a.test.mjs: didn't end");
});
