import assert from 'node:assert/strict';
import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { tempFolder } from '../../../base/testing/temp-folder.ts';
import { statePaths } from '../../../runner/state.ts';
import { loadPlan } from '../../plan/load.ts';
import { ONE } from '../../plan/testing/plans.ts';

const ADD_TEN = `
import { addToPlan } from ${JSON.stringify(import.meta.resolve('./add-to-plan.ts'))};
process.once('message', paths => { for (let n = 0; n < 10; n++) addToPlan(paths, [{}]); });
process.send('ready');`;

test('two processes that add at once lose no machine, even if one reaches the plan through a link', async t => {
  const dir = tempFolder(t);
  const paths = statePaths(dir);
  writeFileSync(paths.plan, `${ONE}    power: lab\n`);
  const plans = [paths.plan, join(dir, 'link.yaml')] as const;
  symlinkSync(...plans);
  const children = plans.map(() =>
    execa(process.execPath, ['--input-type=module', '--eval', ADD_TEN], { ipc: true }),
  );
  await Promise.all(children.map(child => child.getOneMessage()));
  await Promise.all(children.map((child, index) => child.sendMessage({ ...paths, plan: plans[index] })));
  await Promise.all(children);
  assert.equal(loadPlan(paths.plan).machines.length, 21);
});
