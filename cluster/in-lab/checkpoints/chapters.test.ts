import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { tempFolder } from '../../../base/testing/temp-folder.ts';
import { CheckpointStore } from '../../../lab/checkpoints/states.ts';
import { proposePlan } from '../../../lab/spec.ts';
import { statePaths } from '../../../runner/state.ts';
import { loadPlan } from '../../plan/load.ts';
import { manifest } from '../../testing/book.ts';
import { ChapterCheckpoints } from './chapters.ts';
import { chapterEnds } from './keys.ts';
import { digestOfProgram } from './program.ts';

const folder = tempFolder();

test('a run begins at no state that is patched or whose certificates are due, however well it fits', async () => {
  const paths = statePaths(join(folder, 'state'));
  mkdirSync(join(paths.root, 'disks'), { recursive: true });
  writeFileSync(paths.plan, proposePlan(1, 'uml', 'lab/ssh_config'));
  const plan = loadPlan(paths.plan);
  const keeper = digestOfProgram(['lab/keeper/keeper.ts']);
  const end = chapterEnds(manifest, plan, paths, keeper).find(
    ({ chapter }) => chapter === 'one-machine/etcd',
  )!;
  const states = new CheckpointStore(join(folder, 'states'));
  const save = (name: string, renewBy: Date, patched = false) => {
    const about = { ...end, root: paths.root, proven: true, patched, renewBy: renewBy.toISOString() };
    return states.save(name, about, {
      root: paths.root,
      copied: [],
      linked: [],
      disks: 'disks',
      still: copy => copy(),
    });
  };
  const found = async () =>
    (await new ChapterCheckpoints(paths, false, states).find(manifest, plan, { what: [] }))?.state;
  await save('old', new Date(Date.now() - 1000));
  assert.equal(await found(), undefined);
  await save('patched', new Date(Date.now() + 60_000), true);
  assert.equal(await found(), undefined);
  await save('new', new Date(Date.now() + 60_000));
  assert.equal(await found(), 'new');
});
