import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { beginBeside } from './beside.ts';
import type { SuiteResult } from './run-suite.ts';

const logOf = (t: TestContext): string => join(tempFolder(t), 'log');

test('a suite beside the others tells what it has counted, and its output is kept', async t => {
  const log = logOf(t);
  const finish = beginBeside<SuiteResult[]>(['test', 'lint', '--only', 'record'], log, t.signal);
  const [result] = (await finish()) ?? [];
  assert.equal(result?.name, 'lint');
  assert.ok(result.passed + result.failed > 0);
  assert.match(readFileSync(log, 'utf8'), /── record/);
  assert.doesNotMatch(readFileSync(log, 'utf8'), / failed$/m, 'it prints no summary');
});

test('one that ends without a word has told nothing, and one that is stopped ends', async t => {
  const stop = new AbortController();
  assert.equal(await beginBeside(['test', 'no-such-suite'], logOf(t), stop.signal)(), undefined);
  const finish = beginBeside(['test', 'lint'], logOf(t), stop.signal);
  stop.abort();
  assert.equal(await finish(), undefined);
});
