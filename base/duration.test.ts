import assert from 'node:assert/strict';
import { test } from 'node:test';
import { duration, parseDuration } from './duration.ts';
import { assertNone } from './testing/assert-none.ts';
import { seeded } from './testing/seeded.ts';

test('a duration is told as a person would: the longer, the less exact', () => {
  const cases: [number, string][] = [
    [-5, '0 ms'],
    [999.4, '999 ms'],
    [999.6, '1.0 s'],
    [9949, '9.9 s'],
    [9950, '10 s'],
    [59_499, '59 s'],
    [59_500, '1 min'],
    [245_000, '4 min 5 s'],
    [599_500, '10 min'],
    [754_000, '13 min'],
    [3_590_000, '1 h'],
    [3_900_000, '1 h 5 min'],
    [7_200_000, '2 h'],
  ];
  for (const [milliseconds, text] of cases) assert.equal(duration(milliseconds), text);
});

test('a duration is read as people write it, and nothing unclear is guessed', () => {
  for (const text of ['90m', '1h30m', '90min', '1.5h', '1,5 H', ' 1 hour 30 minutes ', '5400000ms', '.0625d'])
    assert.equal(parseDuration(text), 5_400_000, text);
  assertNone(
    ['', ...'90 h 1h30 -1h 1:30 1h1h 1m1h 1,000s 1month 1e3s 1.2.3s'.split(' ')],
    text => parseDuration(text) !== null,
  );
});

test('a duration that kfs prints can be read again', () => {
  const { below } = seeded(7);
  for (let round = 0; round < 1000; round++) {
    const text = duration(below(10 ** (1 + below(8))));
    assert.equal(duration(parseDuration(text) ?? assert.fail(text)), text);
  }
});
