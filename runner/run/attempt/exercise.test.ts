/** An exercise waits for a part that is still starting, and leaves a part alone that stays unwell. */

import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { testBook } from '../testing/book.ts';
import { testPlan } from '../testing/plan.ts';
import { openFixture } from '../testing/runner-fixture.ts';

async function breakHall(t: TestContext, isWell: string, settleMs: number) {
  const name = 'hall';
  const book = testBook({
    a: {
      'event:dark': {
        on: 'first',
        exercise: { name, role: 'fault' },
        text: 'touch off\n',
        check: 'test -e off\n',
        settleMs,
      },
      'event:light': { on: 'first', exercise: { name, role: 'solution' }, check: isWell },
    },
  });
  const words = { title: 'The hall is dark', task: '', hints: [], cause: '' };
  const manifest = { ...book, exercises: [{ name, fault: 'dark', solution: 'light', ...words }] };
  const plan = testPlan([]);
  plan.machines[0]!.power = 'lab';
  const fixture = await openFixture(t, { manifest, plan });
  const { outcome, reason } = await fixture.run('dark', 'n1');
  return { outcome, reason, broken: existsSync(join(fixture.paths.root, 'side/n1/off')) };
}

test('an exercise begins once its part has started', async t => {
  const wellAtThirdLook = 'echo >>looks\ntest "$(wc --lines <looks)" -ge 3\n';
  const { outcome, broken } = await breakHall(t, wellAtThirdLook, 60_000);
  assert.deepEqual({ outcome, broken }, { outcome: 'done', broken: true });
});

test('an exercise breaks nothing in a part that stays unwell', async t => {
  assert.deepEqual(await breakHall(t, 'echo no bulb\nexit 1\n', 200), {
    outcome: 'refused',
    reason: 'this part is already unhealthy (exit status 1: no bulb): see `kfs health`',
    broken: false,
  });
});
