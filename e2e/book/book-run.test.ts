import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { firstRun, untilFailure } from './book-run.ts';

test('the first step that was run is the first that the report does not call restored', t => {
  const state = tempFolder(t);
  const restored = '<testcase name="one"><skipped message="restored: nothing has changed"/></testcase>\n';
  writeFileSync(
    join(state, 'junit.xml'),
    `${restored}<testcase name="two on n1" classname="two"/>\n<testcase name="three on n1" classname="three"/>`,
  );
  assert.equal(firstRun(state), 'two');
  writeFileSync(join(state, 'junit.xml'), restored);
  assert.equal(firstRun(state), undefined);
});

test('what comes after a failure is not run', async () => {
  const ran: string[] = [];
  const step = (name: string, failed: number) => async () => {
    ran.push(name);
    return { passed: 1 - failed, failed };
  };
  const counts = await untilFailure([step('first', 0), step('second', 1), step('third', 0)]);
  assert.deepEqual([ran, counts], [['first', 'second'], { passed: 1, failed: 1, failures: [] }]);
});
