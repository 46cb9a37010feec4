import assert from 'node:assert/strict';
import { test } from 'node:test';
import { allowanceOf } from './allowance.ts';

const minutes = (source: string) => allowanceOf(source) / 60_000;

test('a page takes the time that it tells the reader to allow', () => {
  assert.equal(minutes('Text.\n\nAllow 25 minutes. The build takes 15 of them.'), 25);
  assert.equal(minutes('You need a disk. Allow an hour, mostly waiting.'), 60);
  assert.equal(minutes('Allow five minutes.'), 5);
});

test('a page that names no time takes a minute for a hundred words', () => {
  assert.equal(minutes(`Allow the connection. ${'word '.repeat(650)}`), 7);
});
