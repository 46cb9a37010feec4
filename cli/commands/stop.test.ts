/** What `kfs stop` takes for a name, while a step runs. That it ends steps is in terminal.test.ts. */

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { openFixture } from '../../cluster/testing/runner.ts';
import { bookFolder, step } from '../../runner/book/testing/books.ts';
import { testBook } from '../../runner/run/testing/book.ts';
import { CHECKOUT } from '../../runner/state.ts';

const GONE = { page: 'part/second-page', text: 'sleep 300\n', check: 'false\n' };
const running = testBook({ a: { 'step:gone': GONE } });

test('a name that is neither running nor known is refused; what runs is known without the book', {
  timeout: 300_000,
}, async t => {
  // The step that runs is of an older edition: the book has lost it.
  const book = bookFolder(t, {
    'content/docs/1/1-one.mdx': `---\ntitle: One\n---\n\n## Do it\n\n${step('note', 'true', 'on="workstation"')}`,
  });
  const fixture = await openFixture(t, { manifest: running });
  const kfs = async (...words: string[]) => {
    const argv = [join(CHECKOUT, 'cli', 'main.ts'), '--state', fixture.paths.root, '--book', book, 'stop'];
    const child = spawn(process.execPath, [...argv, ...words], { stdio: ['ignore', 'pipe', 'pipe'] });
    const said = Promise.all([text(child.stdout), text(child.stderr)]);
    const [status] = await once(child, 'close');
    return { status, said: (await said).join('') };
  };
  const ended = fixture.run('gone');
  await fixture.event('run.shipped');

  const typo = await kfs('nte');
  assert.deepEqual(
    [typo.status, /named nte\n {2}→ did you mean note\?/.test(typo.said)],
    [3, true],
    typo.said,
  );
  const machine = await kfs('--on', 'worksation');
  assert.deepEqual([machine.status, /no machine worksation/.test(machine.said)], [2, true], machine.said);
  assert.equal(fixture.status('gone'), 'running');

  const other = await kfs('note', '--on', 'workstation');
  assert.deepEqual([other.status, /Running now: gone/.test(other.said)], [0, true], other.said);
  const stopped = await kfs('part/second-page');
  assert.deepEqual(
    [stopped.status, /gone {2}workstation {2}stopped/.test(stopped.said)],
    [0, true],
    stopped.said,
  );
  assert.equal((await ended).outcome, 'stopped');
});
