import assert from 'node:assert/strict';
import { test } from 'node:test';
import { count, formatSize, lastLine } from './words.ts';

test('a size takes the largest unit that fits, and is never rounded up', () => {
  assert.equal(
    [0, 1, 1023, 1024, 1.5 * 2 ** 20, 40 * 2 ** 30 - 1, 500e9, 2 ** 51].map(formatSize).join('; '),
    '0 bytes; 1 byte; 1,023 bytes; 1 KiB; 1.5 MiB; 39.9 GiB; 465 GiB; 2048 TiB',
  );
});

test('a noun follows its number', () => {
  assert.equal([count(1, 'pod'), count(0, 'pod'), count(2, 'process')].join(), '1 pod,0 pods,2 processes');
});

test('the last line is the last that says something', () => {
  assert.deepEqual(['', 'one\r\n  two\r\n\r\n'].map(lastLine), ['', 'two']);
});
