import assert from 'node:assert/strict';
import { test } from 'node:test';
import { replaceFile } from '../../../base/replace-file.ts';
import { testBook } from '../../../runner/run/testing/book.ts';
import { statePaths } from '../../../runner/state.ts';
import { testFolder } from '../../../software/testing/folder.ts';
import { backupKeyFile } from '../../pki/backup-key.ts';
import type { Role } from '../../plan/plan.ts';
import { builtWith } from '../../testing/book.ts';
import { ALL, backup, testPlan } from '../../testing/plan.ts';
import { openFixture } from '../../testing/runner.ts';
import { saveKeysIfStale, whereKeysAllow } from './keys.ts';

const planOf = (...roles: Role[][]) => ({ ...testPlan(...roles), backup });
const KEYS = { step: 'backup-keys', subject: 'workstation' };

test('a join and a removal put the plan and the keys into the backup again', async () => {
  const one = await builtWith(planOf(ALL), {});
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
