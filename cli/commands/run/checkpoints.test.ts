import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { execaSync } from 'execa';
import { labPaths } from '../../../lab/paths.ts';
import { proposePlan } from '../../../lab/spec.ts';
import { bookFolder, step } from '../../../runner/book/testing/books.ts';
import { CHECKOUT, statePaths } from '../../../runner/state.ts';

test("--no-save begins no save at a chapter's end, and a save that fails doesn't fail the run", t => {
  const book = bookFolder(t, {
    'content/docs/part/one.mdx': `---\ntitle: One\n---\n\n${step('make', 'true', 'on="workstation"')}`,
    'unreachable.config': 'ProxyCommand false\n',
  });
  const paths = statePaths(join(book, 'state'));
  mkdirSync(paths.lab, { recursive: true });
  writeFileSync(labPaths(paths.lab).spec, '{}');
  writeFileSync(paths.plan, proposePlan(1, 'uml', join(book, 'unreachable.config')));
  const run = (...flags: string[]) =>
    execaSync(join(CHECKOUT, 'kfs'), ['--book', book, '--state', paths.root, 'run', ...flags]).stderr;
  assert.doesNotMatch(run('--no-save'), /saving|saved/);
  assert.match(run('part/one'), /saving the end of One.*was not saved/s);
});
