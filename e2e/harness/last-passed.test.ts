import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { testFolder } from '../../software/testing/folder.ts';
import { cleanCommit, notePassed, readLastPassed } from './last-passed.ts';

test('a commit is noted only if the suite ran on exactly its files', async t => {
  const checkout = testFolder(t);
  const git = execa({ cwd: checkout, env: { GIT_CONFIG_GLOBAL: '/dev/null' } });
  const commitAll = async () => {
    await git`git add .`;
    await git`git -c user.name=Test -c user.email=test@example.org commit --allow-empty --message=Test`;
  };
  await git`git init`;
  await commitAll();
  const commit = await cleanCommit(checkout);
  assert.ok(await notePassed(checkout, 'first', commit));
  assert.ok(await notePassed(checkout, 'second', commit));
  writeFileSync(join(checkout, 'new'), '');
  await notePassed(checkout, 'changed meanwhile', commit);
  await notePassed(checkout, 'changed before', await cleanCommit(checkout));
  await commitAll();
  await notePassed(checkout, 'committed meanwhile', commit);
  assert.deepEqual(readLastPassed(checkout), { first: commit, second: commit });
});
