import assert from 'node:assert/strict';
import { test } from 'node:test';
import { testBook } from '../testing/book.ts';
import { linesOf, openFixture, said } from '../testing/runner-fixture.ts';

test("after a power cut, a run waits for a later chapter's service before the next lesson", async t => {
  // The service is back once its check has been asked twice.
  const check = 'echo >>asked; test "$(wc -l <asked)" -ge 2 && touch up\n';
  const manifest = testBook({
    a: {
      'event:cut': { drill: true, handsMs: 1000, check: 'rm -f up asked\n' },
      'show:lesson': { text: 'test -e up\n' },
    },
    b: { 'step:service': { text: 'echo started >>log\n', check, settleMs: 20_000 } },
  });
  const fixture = await openFixture(t, { manifest });
  await fixture.series({ what: ['service'] });
  const running = fixture.series({ drills: true });
  fixture.runner.handsDone((await fixture.event('run.hands')).run);
  assert.deepEqual(said(await running), ['cut done', 'lesson done', 'service proven']);
  assert.deepEqual(linesOf(fixture, 'log'), ['started']);
});
