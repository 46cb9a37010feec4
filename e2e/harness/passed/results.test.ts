import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { resultsOf } from './results.ts';

const REPORTER = join(import.meta.dirname, 'results.ts');

/** What Node's runner says of files with these texts. */
function run(t: { after(end: () => void): void }, texts: Record<string, string>) {
  const folder = mkdtempSync(join(tmpdir(), 'kfs-results-'));
  t.after(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(texts))
    writeFileSync(join(folder, name), `import { test } from 'node:test';\n${text}`);
  const files = Object.keys(texts).map(name => join(folder, name));
  // Inside a test, Node's runner would take itself for one of its files.
  const { NODE_TEST_CONTEXT, ...env } = process.env;
  const args = ['--test', `--test-reporter=${REPORTER}`, ...files];
  const { stdout, status } = spawnSync(process.execPath, args, { encoding: 'utf8', env });
  const { counts, passed } = resultsOf(stdout, status!);
  return { counts, passed: passed.map(file => file.slice(folder.length + 1)) };
}

const GOOD = "test('a', () => {});";

test('a file has passed if all of its tests have, and none was skipped but those of another suite', t => {
  const texts = {
    'good.test.mjs': GOOD,
    'bad.test.mjs': `${GOOD} test('b', () => { throw new Error('no'); });`,
    'late.test.mjs': "test('c', { timeout: 20 }, () => new Promise(done => setTimeout(done, 500)));",
    'skips.test.mjs': `${GOOD} test('d', { skip: 'not here' }, () => {});`,
    'slow.test.mjs': `${GOOD} test('e', { skip: 'takes minutes: kfs test --full' }, () => {});`,
  };
  assert.deepEqual(run(t, texts), {
    counts: { passed: 4, failed: 2, skipped: 2 },
    passed: ['good.test.mjs', 'slow.test.mjs'],
  });
});

test('where a file fails after its tests have ended, none is known to have passed', t => {
  const texts = {
    'good.test.mjs': GOOD,
    'ends.test.mjs': `${GOOD} process.on('exit', () => { process.exitCode = 3; });`,
  };
  assert.deepEqual(run(t, texts), { counts: { passed: 2, failed: 1, skipped: 0 }, passed: [] });
});

test('a runner that ends badly without naming a failed test still fails', () => {
  assert.deepEqual(resultsOf('', 1), {
    counts: { passed: 0, failed: 1, skipped: 0 },
    failures: [],
    passed: [],
  });
});
