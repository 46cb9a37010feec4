import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { testFolder } from '../../software/testing/folder.ts';
import { suiteOf } from './parts.ts';
import { failure, type Part } from './suite.ts';

const PARTS: Part[] = [
  { name: 'throws', about: '', run: () => Promise.reject('no disk') },
  {
    name: 'files',
    about: '',
    matches: text => text === 'a.ts',
    run: async ({ filter }) => failure(`${filter}`),
  },
  { name: 'passes', about: '', run: async () => ({ passed: 2, failed: 0 }) },
];
const run = (t: TestContext, filter?: string, signal = t.signal) =>
  suiteOf({ name: 'all', scope: 'quick', about: '' }, PARTS).run({ output: testFolder(t), signal, filter });

test('the parts after a failed one run, too, and each failure names its part', async t => {
  assert.deepEqual(await run(t), { passed: 2, failed: 2, failures: ['throws: no disk', 'files: undefined'] });
  assert.equal((await run(t, undefined, AbortSignal.abort())).passed, 0);
});

test("a part's name selects all its tests, and another text those that match", async t => {
  assert.deepEqual((await run(t, 'files')).failures, ['files: undefined']);
  assert.deepEqual((await run(t, 'a.ts')).failures, ['files: a.ts']);
});
