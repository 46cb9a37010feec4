import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { execaSync } from 'execa';
import { PASSES, readPasses } from '../../runner/publish/release/passes.ts';
import { requirementsOf } from '../../runner/publish/release/requirements.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { testFolder } from '../../software/testing/folder.ts';
import { hasUncommitted, noteResult, underTest } from './release.ts';
import { SUITES } from './suites.ts';

const git = (checkout: string, ...words: string[]): string =>
  execaSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.org', ...words], { cwd: checkout })
    .stdout;

test('release.yaml names suites that exist', () => {
  const required = requirementsOf(CHECKOUT).map(({ suite }) => suite);
  assert.ok(required.length > 0);
  assert.deepEqual(
    required.filter(suite => !SUITES.some(({ name }) => name === suite)),
    [],
  );
});

test('a pass belongs to its edition: it outlasts a change of the code, but not of the version', t => {
  const checkout = testFolder(t);
  const write = (file: string, text: string) => writeFileSync(join(checkout, file), text);
  const isMet = () => requirementsOf(checkout)[0]!.isMet;
  const result = { name: 'a', passed: 1, failed: 0, skipped: 0, durationMs: 1 };
  mkdirSync(join(checkout, 'content'));
  write('content/release.yaml', '- { suite: a, title: A, tests: A }');
  write('package.json', '{ "version": "1.0.0" }');
  assert.deepEqual(underTest(checkout), { edition: '1.0.0' });
  for (const words of ['init', 'add .', 'commit -m first']) git(checkout, ...words.split(' '));
  const commit = git(checkout, 'rev-parse', '--short', 'HEAD');

  noteResult({ ...result, failed: 1 }, underTest(checkout), checkout);
  assert.equal(isMet(), false);
  noteResult(result, underTest(checkout), checkout);
  assert.partialDeepStrictEqual(readPasses(checkout), { a: { edition: '1.0.0', commit, minutes: 1 } });
  write('kfs', '# a comment');
  assert.equal(isMet(), true);
  assert.equal(underTest(checkout).commit, `${commit}-dirty`);
  write('package.json', '{ "version": "1.1.0" }');
  assert.equal(isMet(), false);
});

test('a pass that is carried to one edition counts for no other, and a suite without a pass has none to carry', t => {
  const checkout = testFolder(t);
  const write = (file: string, text: string) => writeFileSync(join(checkout, file), text);
  const standing = (version: string) => {
    write('package.json', JSON.stringify({ version }));
    return requirementsOf(checkout).map(({ isMet, isCarried }) => (isCarried ? 'carried' : isMet));
  };
  mkdirSync(join(checkout, 'content'));
  const suites = ['a', 'b'].map(suite => ({ suite, title: 'A', tests: 'A', carriedTo: '1.1.0' }));
  write('content/release.yaml', JSON.stringify(suites));
  write(PASSES, '{ "a": { "day": "2027-01-04", "edition": "1.0.0" } }');
  assert.deepEqual(['1.0.0', '1.1.0', '1.2.0'].map(standing), [
    [true, false],
    ['carried', false],
    [false, false],
  ]);
});

test('a new file is an uncommitted change, and a new pass is none', t => {
  const checkout = testFolder(t);
  execaSync('git', ['init', checkout]);
  mkdirSync(join(checkout, 'content'));
  writeFileSync(join(checkout, PASSES), '{}');
  assert.equal(hasUncommitted(checkout), false);
  writeFileSync(join(checkout, 'content/book.yaml'), '');
  assert.equal(hasUncommitted(checkout), true);
});
