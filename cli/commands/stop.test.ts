/** What `kfs stop` takes for a name, while a step runs. That it ends steps is in terminal.test.ts. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertFails, kfsIn, ownBook } from '../../cluster/testing/kfs.ts';
import { openFixture } from '../../cluster/testing/runner.ts';
import { step } from '../../runner/book/testing/books.ts';
import { testBook } from '../../runner/run/testing/book.ts';

const GONE = { page: 'part/second-page', text: 'sleep 300\n', check: 'false\n' };
const running = testBook({ a: { 'step:gone': GONE } });

test('a name that is neither running nor known is refused; what runs is known without the book', {
  timeout: 300_000,
}, async t => {
  // The step that runs is of an older edition: the book has lost it.
  const { book } = ownBook(t, step('note', 'true', 'on="workstation"'));
  const fixture = await openFixture(t, { manifest: running });
  const stop = (...words: string[]) => kfsIn(fixture.paths.root, { book }).start('stop', ...words);
  const ended = fixture.run('gone');
  await fixture.event('run.shipped');

  assertFails(await stop('nte'), 3, /named nte\n {2}→ did you mean note\?/);
  assertFails(await stop('--on', 'worksation'), 2, /no machine worksation/);
  assert.equal(fixture.status('gone'), 'running');

  const other = await stop('note', '--on', 'workstation');
  assert.deepEqual([other.exitCode, /Running now: gone/.test(other.all)], [0, true], other.all);
  const { exitCode, all } = await stop('part/second-page');
  assert.deepEqual([exitCode, /gone {2}workstation {2}stopped/.test(all)], [0, true], all);
  assert.equal((await ended).outcome, 'stopped');
});
