import assert from 'node:assert/strict';
import { test } from 'node:test';
import { testBook } from '../../../runner/run/testing/book.ts';
import { openFixture } from '../../testing/runner.ts';
import { hadOneText } from './one-text.ts';

test('a lab in which a step has had another text is not what the book makes of empty disks', async t => {
  const make = { text: 'touch made\n', check: 'test -e made\n' };
  const first = testBook({ a: { 'step:make': make } });
  const second = testBook({ a: { 'step:make': { ...make, text: 'echo other > made\n' } } });
  const fixture = await openFixture(t, { manifest: first });
  assert.equal(hadOneText(fixture.paths, first), true);
  await fixture.run('make');
  assert.equal(hadOneText(fixture.paths, first), true);
  fixture.runner.setManifest(second);
  await fixture.run('make');
  assert.equal(fixture.status('make'), 'done');
  assert.equal(hadOneText(fixture.paths, second), false);
});
