import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Choice, chooseSuites } from './choose.ts';
import { SUITES } from './suites.ts';
import { testFiles } from './unit.ts';

const chosen = (names: string[], choice?: Choice) =>
  chooseSuites(SUITES, names, choice).map(({ name }) => name);

test('nothing named means the quick suites, --full all, and a name that one alone', () => {
  assert.deepEqual(chosen([]), ['browser', 'lint', 'first-pages', 'unit']);
  assert.equal(chosen([], { full: true, with: ['lab-book'] }).length, SUITES.length);
  assert.deepEqual(chosen(['slow', 'unit'], { full: true }), ['unit', 'slow']);
  assert.deepEqual(chosen([], { scope: ['book'] }), ['lab-book']);
  assert.deepEqual(chosen([], { with: ['slow'] }), [...chosen([]), 'slow']);
});

test('a suite that does not exist is a mistake on the command line, and the names are listed', () => {
  const mistake = { code: 'usage', message: 'there is no suite typo', next: /^suites are .*\bunit, / };
  assert.throws(() => chosen(['unit', 'typo']), mistake);
  assert.throws(() => chosen([], { with: ['typo'] }), mistake);
});

test('--only leaves out every suite without such a test, and is a mistake if that leaves none', () => {
  assert.deepEqual(chosen([], { only: 'harness/choose', full: true }), ['unit']);
  for (const only of ['lab/lab.test', 'software/image.test'])
    assert.deepEqual(chosen([], { only }), ['integration']);
  assert.deepEqual(chosen(['slow', 'aged'], { only: 'etcd' }), ['slow']);
  assert.throws(() => chosen([], { only: 'no-such-thing', full: true }), { code: 'usage' });
  assert.throws(() => chosen(['unit'], { only: 'run.spec' }), {
    next: 'run kfs test browser --only run.spec',
  });
});

test('the name of a part leads to its suite', () => {
  assert.throws(() => chosen(['types']), { next: 'run kfs test lint --only types' });
  assert.deepEqual(chosen(['slow', 'older-editions'], { only: 'third-edition' }), ['older-editions']);
});

test('every test file belongs to a suite', () => {
  const files = testFiles(['!node_modules/**', '**/*.{test,spec}.ts']);
  assert.ok(files.includes('e2e/harness/choose.test.ts'));
  assert.deepEqual(
    files.filter(file => !SUITES.some(suite => suite.matches?.(file))),
    [],
  );
});
