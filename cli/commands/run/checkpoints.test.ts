import assert from 'node:assert/strict';
import { test } from 'node:test';
import { execaSync } from 'execa';
import { replaceFile } from '../../../base/replace-file.ts';
import { KFS, ownBook } from '../../../cluster/testing/kfs.ts';
import { labPaths } from '../../../lab/paths.ts';
import { proposePlan } from '../../../lab/spec.ts';
import { step } from '../../../runner/book/testing/books.ts';

test("--no-save begins no save at a chapter's end, and a save that fails doesn't fail the run", t => {
  const { kfs, paths } = ownBook(t, step('make', 'true', 'on="workstation"'), {
    'state/cluster.yaml': proposePlan(1, 'uml', 'nowhere'),
    'state/nowhere': 'ProxyCommand false\n',
  });
  replaceFile(labPaths(paths.lab).spec, '{}');
  const run = (...flags: string[]) => execaSync(KFS, kfs.argv('run', ...flags)).stderr;
  assert.doesNotMatch(run('--no-save'), /saving|saved/);
  assert.match(run('part/one'), /saving the end of One.*was not saved/s);
});
