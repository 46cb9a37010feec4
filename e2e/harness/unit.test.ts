import assert from 'node:assert/strict';
import { test } from 'node:test';
import { testFiles } from './unit.ts';

test('a pattern that begins with an exclamation mark takes files out of a suite', () => {
  const all = testFiles(['software/*.test.ts']);
  const fewer = testFiles(['software/*.test.ts', '!software/image.test.ts']);
  assert.ok(all.includes('software/image.test.ts'));
  assert.deepEqual(
    fewer,
    all.filter(file => file !== 'software/image.test.ts'),
  );
});
