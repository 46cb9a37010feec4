/** A removal that ends early leaves a state from which the same command goes on. */
import assert from 'node:assert/strict';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { proposePlan } from '../../lab/spec.ts';
import { bookFolder, fence, step } from '../../runner/book/testing/books.ts';
import { statePaths } from '../../runner/state.ts';
import { loadPlan } from '../plan/load.ts';
import { openRunner } from './open.ts';
import { type RemoveOptions, removeMachines } from './remove.ts';

test('after an error, Ctrl-C, and a failed later step, the same command finishes the removal', async t => {
  const book = bookFolder(t, {
    'content/book.yaml':
      'hooks: { remove: purge }\nparts: [{ slug: a, title: A, chapters: [{ slug: one, title: One }, { slug: two, title: Two }] }]',
    'content/docs/a/01-one.mdx':
      step('greet', 'true', 'on="workstation" for="all"') +
      step('list', 'test ! -e fail # $KFS_MACHINES', 'on="workstation"'),
    'content/docs/a/02-two.mdx':
      fence('event="purge" on="workstation"', 'true') + fence('check="purge"', 'true'),
    'state/cluster.yaml': proposePlan(4, 'uml', 'nowhere'),
    'state/nowhere': 'Host *\n  ProxyCommand false\n',
  });
  const at = { book, paths: statePaths(join(book, 'state')) };
  const really: RemoveOptions['run'] = async (runner, selection) => ({
    results: await runner.series(selection, { by: 'test', mode: 'run' }),
    stopped: false,
  });
  const remove = (run = really) => removeMachines(at, ['n4'], { planOnly: false, tell: () => {}, run });
  const planned = () => loadPlan(at.paths.plan).machines.length;
  const runner = await openRunner(at);
  await really(runner, { what: ['a/one'] }).finally(() => runner.close());

  await assert.rejects(
    remove(() => Promise.reject(new Error('the disk is full'))),
    /disk is full/,
  );
  assert.equal(planned(), 4);
  assert.equal((await remove(async () => ({ results: [], stopped: true }))).obstacle?.kind, 'stopped');
  assert.equal(planned(), 3, 'the step goes on purging');
  writeFileSync(join(at.paths.work, 'fail'), '');
  assert.equal((await remove()).obstacle?.cell?.step, 'list');
  rmSync(join(at.paths.work, 'fail'));
  assert.equal((await remove()).obstacle, undefined);
  await assert.rejects(remove(), /the plan has no machine n4/);
});
