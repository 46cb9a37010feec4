import assert from 'node:assert/strict';
import { test } from 'node:test';
import { until } from './until.ts';

test('waiting ends with the first result, at the timeout, or at the signal', async () => {
  const results = ['', '', 'there'];
  assert.equal(await until(async () => results.shift(), { timeout: Infinity, pause: 1 }), 'there');
  assert.equal(await until(() => false, { timeout: 5, pause: 1 }), undefined);
  await assert.rejects(
    until(() => false, { timeout: Infinity, signal: AbortSignal.abort() }),
    /aborted/,
  );
});
