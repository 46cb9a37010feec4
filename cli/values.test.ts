import assert from 'node:assert/strict';
import { test } from 'node:test';
import { portNumber, whole } from './values.ts';

test('a whole number is written in decimal digits, and lies within its bounds', () => {
  assert.deepEqual(['0', '8080', ' 65535'].map(portNumber), [0, 8080, 65535]);
  assert.deepEqual(['-8', '+8'].map(whole(-48, 48)), [-8, 8]);
  for (const text of ['', ' ', '0x50', '1e3', '80.0', '-1', '65536'])
    assert.throws(() => portNumber(text), /whole number from 0 to 65535/, text);
});
