import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { tempFolder } from '../../../base/testing/temp-folder.ts';
import { Postponed } from './postponed.ts';

test('a step that is missed twice is noted once, and each machine catches up by itself', async t => {
  const folder = tempFolder(t);
  const postponed = new Postponed(join(folder, 'install'));
  const [first, second] = [
    { step: 'list', subject: 'n1' },
    { step: 'list', subject: 'n2' },
  ];
  await postponed.add([first]);
  await postponed.add([first, second]);
  assert.deepEqual(await postponed.of(['n1', 'n2']), [first, second]);
  await postponed.forget(({ subject }) => subject === 'n1');
  assert.deepEqual(await postponed.of(['n1', 'n2']), [second]);
});
