import assert from 'node:assert/strict';
import { test } from 'node:test';
import { failure, PASSED } from '../harness/suite.ts';
import { holds } from './trial.ts';

test('a trial fails by its title if it throws, finds something wrong, or is interrupted', async t => {
  assert.deepEqual(await holds('a', t.signal, async () => []), PASSED);
  assert.deepEqual(await holds('c', t.signal, async () => ['wrong']), failure('c'));
  assert.deepEqual(await holds('d', t.signal, () => Promise.reject(new Error('wrong'))), failure('d'));
  assert.deepEqual(await holds('e', AbortSignal.abort(), async () => []), failure("e: didn't end"));
});
