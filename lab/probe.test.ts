import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mappings, probe } from './probe.ts';

test("Linux's default limit of mappings allows a lab, and the advice raises it enough", () => {
  const { ok, needed, next } = mappings(65_530);
  assert.deepEqual([ok, needed], [false, false]);
  assert.equal(mappings(Number(next!.split('=')[1])).ok, true);
  assert.ok(probe().some(({ id, why }) => id === 'mappings' && /^\d+,/.test(why)));
});

test('a host without the setting gets no advice', () => {
  const { ok, why, next } = mappings(0);
  assert.deepEqual([ok, next], [false, undefined]);
  assert.match(why, /^unknown/);
});
