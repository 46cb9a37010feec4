import assert from 'node:assert/strict';
import { test } from 'node:test';
import { testBook } from '../../run/testing/book.ts';
import { openDesk } from '../../run/testing/desk.ts';
import { hadOneText } from './one-text.ts';

test('a lab in which a step has had another text is not what the book makes of empty disks', async t => {
  const make = { text: 'touch made\n', check: 'test -e made\n' };
  const first = testBook({ a: { 'step:make': make } });
  const second = testBook({ a: { 'step:make': { ...make, text: 'echo other > made\n' } } });
  const desk = await openDesk(t, { manifest: first });
  assert.equal(hadOneText(desk.paths, first), true);
  await desk.run('make');
  assert.equal(hadOneText(desk.paths, first), true);
  desk.runner.setManifest(second);
  await desk.run('make');
  assert.equal(desk.status('make'), 'done');
  assert.equal(hadOneText(desk.paths, second), false);
});
