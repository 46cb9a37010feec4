/** The rules that actionlint doesn't know. `.ci/lint` runs that. */
import assert from 'node:assert/strict';
import { accessSync, constants } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { CHECKOUT } from '../../runner/state.ts';
import { WORKFLOWS } from './workflows.ts';

const jobs = Object.entries(WORKFLOWS).flatMap(([file, { jobs }]) =>
  Object.entries(jobs).map(([name, job]) => ({ name: `${file}/${name}`, ...job })),
);
const steps = jobs.flatMap(({ steps }) => steps);

test("a step is one of GitHub's own actions, pinned to a commit, or one command of the project", () => {
  for (const { uses, run, with: inputs } of steps) {
    if (uses) assert.match(uses, /^actions\/[\w-]+@[0-9a-f]{40}$/);
    if (uses?.startsWith('actions/checkout@')) assert.equal(inputs?.['persist-credentials'], false);
    if (!run) continue;
    // An expression inside a command would let a branch's name become shell text.
    assert.doesNotMatch(run, /\n|[;|&]|\$\{\{/);
    accessSync(join(CHECKOUT, run.split(' ')[0]!), constants.X_OK);
  }
});

test('only two jobs may write, neither runs kfs, and no pull request starts them', () => {
  for (const { permissions } of Object.values(WORKFLOWS)) assert.deepEqual(permissions, {});
  const writing = jobs.filter(({ permissions }) => Object.values(permissions).includes('write'));
  assert.deepEqual(
    writing.map(({ name, steps }) => [name, ...steps.flatMap(({ run }) => run ?? [])]),
    [['builds/upload', '.ci/release upload builds'], ['pages/deploy']],
  );
  for (const name of ['builds', 'pages'])
    assert.deepEqual(Object.keys(WORKFLOWS[name]!.on), ['push', 'workflow_dispatch']);
});
