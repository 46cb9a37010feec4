import assert from 'node:assert/strict';
import { globSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { execaSync } from 'execa';
import { PASSES, readPasses } from '../../runner/publish/release/passes.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { testFolder } from '../../software/testing/folder.ts';
import { hasUncommitted, noteResult, readRequirements } from './release.ts';
import { SUITES } from './suites.ts';

test('release.yaml names suites with their sources, and files and chapters that exist', async () => {
  const requirements = await readRequirements();
  assert.ok(requirements.length > 0);
  for (const { suite, source, uses, chapters, pages } of requirements) {
    const exported = Object.values(await import(join(CHECKOUT, source))).flat();
    assert.ok(exported.includes(SUITES.find(({ name }) => name === suite)), suite);
    for (const pattern of [...uses, ...[...chapters, ...pages].map(name => `content/docs/${name}{,.mdx}`)])
      assert.notDeepEqual(globSync(pattern, { cwd: CHECKOUT }), [], pattern);
  }
});

test('a pass counts only if nothing has failed, and the program is still the same', async t => {
  const checkout = testFolder(t);
  mkdirSync(join(checkout, 'content/docs'), { recursive: true });
  writeFileSync(
    join(checkout, 'content/release.yaml'),
    '- { suite: a, title: A, tests: A, source: e2e/a.ts, chapters: [] }',
  );
  const result = { name: 'a', passed: 1, failed: 0, skipped: 0, durationMs: 1 };
  const before = await readRequirements(checkout);
  await noteResult({ ...result, failed: 1 }, before, checkout);
  writeFileSync(join(checkout, 'kfs'), '');
  assert.match(await noteResult(result, before, checkout), /doesn't count/);
  assert.deepEqual(readPasses(checkout), {});
  await noteResult(result, await readRequirements(checkout), checkout);
  assert.ok((await readRequirements(checkout))[0]!.isMet);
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
