import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { execaSync } from 'execa';
import { PASSES, readPasses } from '../../runner/publish/release/passes.ts';
import { requirementsOf } from '../../runner/publish/release/requirements.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { testFolder } from '../../software/testing/folder.ts';
import { WORKFLOWS } from '../published/workflows.ts';
import { hasUncommitted, noteResult, underTest } from './release.ts';
import { SUITES } from './suites.ts';

const git = (checkout: string, ...words: string[]): string =>
  execaSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.org', ...words], { cwd: checkout })
    .stdout;

test('each suite runs in CI, in the release, or every week, and these name no other suite', () => {
  const inMatrix = (workflow: string, key: string) =>
    Object.values(WORKFLOWS[workflow]!.jobs).flatMap(({ strategy }) => strategy?.matrix[key] ?? []);
  const required = requirementsOf(CHECKOUT).map(({ suite }) => suite);
  assert.deepEqual(inMatrix('release', 'suite'), required);
  assert.ok(WORKFLOWS.weekly!.on.schedule);
  const inCi = SUITES.filter(({ scope }) => inMatrix('test', 'scope').includes(scope)).map(
    ({ name }) => name,
  );
  assert.deepEqual(
    new Set([...inCi, ...required, ...inMatrix('weekly', 'suite')]),
    new Set(SUITES.map(({ name }) => name)),
  );
});

test('a pass belongs to its edition: it outlasts a change of the code, but not of the version', t => {
  const checkout = testFolder(t);
  const write = (file: string, text: string) => writeFileSync(join(checkout, file), text);
  const isMet = () => requirementsOf(checkout)[0]!.isMet;
  const result = { name: 'a', passed: 1, failed: 0, durationMs: 1 };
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

test('a new file is an uncommitted change, and a new pass is none', t => {
  const checkout = testFolder(t);
  git(checkout, 'init');
  mkdirSync(join(checkout, 'content'));
  writeFileSync(join(checkout, PASSES), '{}');
  assert.equal(hasUncommitted(checkout), false);
  writeFileSync(join(checkout, 'content/book.yaml'), '');
  assert.equal(hasUncommitted(checkout), true);
});
