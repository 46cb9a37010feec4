import assert from 'node:assert/strict';
import { test } from 'node:test';
import { replaceFile } from '../../../base/replace-file.ts';
import { compileBook } from '../../../runner/book/compile.ts';
import { testBook } from '../../../runner/run/testing/book.ts';
import { CHECKOUT, statePaths } from '../../../runner/state.ts';
import { testFolder } from '../../../software/testing/folder.ts';
import { backupKeyFile } from '../../pki/backup-key.ts';
import type { Role } from '../../plan/plan.ts';
import { testPlan } from '../../testing/plan.ts';
import { openFixture } from '../../testing/runner.ts';
import { Simulation } from '../../testing/simulation.ts';
import { saveKeysIfStale, whereKeysAllow } from './keys.ts';

const ALL: Role[] = ['etcd', 'control', 'storage', 'node'];
const planOf = (...roles: Role[][]) => ({
  ...testPlan(...roles),
  backup: { target: 'rest:http://10.0.0.2/lab', hour: 3 },
});
const KEYS = { step: 'backup-keys', subject: 'workstation' };

test('a join and a removal put the plan and the keys into the backup again', async () => {
  const one = new Simulation(await compileBook(CHECKOUT), planOf(ALL));
  await one.run({ what: [] });
  const grown = one.under(planOf(ALL, ['node'], ['node']));
  assert.equal(await grown.join(['n2', 'n3']), undefined);
  const shrunk = grown.under(planOf(ALL, ['node']));
  assert.equal(await shrunk.join([]), undefined);
  for (const { ran } of [grown, shrunk]) assert.ok(ran.includes('backup-keys workstation'));
});

test("a cluster that installs machines by itself leaves that to the workstation's return", async t => {
  const paths = statePaths(testFolder(t));
  assert.deepEqual(whereKeysAllow({ cells: [KEYS] }, paths).cells, []);
  replaceFile(backupKeyFile(paths.pki), 'sealed');
  assert.deepEqual(whereKeysAllow({ cells: [KEYS] }, paths).cells, [KEYS]);

  const step = {
    on: 'workstation',
    text: 'echo $KFS_MACHINES > saved\n',
    check: 'grep -x "$KFS_MACHINES" saved\n',
  } as const;
  const manifest = testBook({ a: { 'step:backup-keys': step } });
  const { runner } = await openFixture(t, { manifest, plan: testPlan(['node']) });
  await runner.series({ what: [] }, { by: 'test', mode: 'run' });
  assert.equal(await saveKeysIfStale(runner), undefined);
  runner.setPlan(testPlan(['node'], ['node']));
  assert.match((await saveKeysIfStale(runner))!, /will have the new machines' keys/);
  assert.equal(runner.cell(KEYS.step, KEYS.subject)?.status, 'done');
});
