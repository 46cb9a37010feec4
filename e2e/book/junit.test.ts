import assert from 'node:assert/strict';
import { test } from 'node:test';
import { firstRun } from './junit.ts';

test('the first step that was run is the first that the report does not call restored', () => {
  const restored = '<testcase name="one"><skipped message="restored: nothing has changed"/></testcase>\n';
  const run =
    '<testcase name="two on n1" classname="two"/>\n<testcase name="three on n1" classname="three"/>';
  assert.equal(firstRun(restored + run), 'two');
  assert.equal(firstRun(restored), undefined);
});
