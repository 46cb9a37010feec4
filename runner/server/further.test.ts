import assert from 'node:assert/strict';
import { test } from 'node:test';
import { z } from 'zod';
import { testPlan } from '../run/testing/plan.ts';
import { type FurtherServices, question } from './further.ts';
import { Refused } from './refused.ts';
import { BOOK, serverFixture } from './testing/server-fixture.ts';

test('further services add questions of a fixed form, state, and news, and end with the server', async () => {
  let send = (_message: { type: string }) => {};
  let isClosed = false;
  const further: FurtherServices = {
    questions: [question('double', { number: z.int() }, ({ number }) => number * 2)],
    state: () => ({ weather: 'fine' }),
    subscribe(given) {
      send = given;
    },
    assertOn: name => Promise.reject(new Refused('machine-unreachable', `${name} is off.`)),
    async close() {
      isClosed = true;
    },
  };
  {
    await using fixture = await serverFixture(BOOK, testPlan(['node']), further);
    const page = fixture.visit();
    assert.partialDeepStrictEqual(await page.enter(), { weather: 'fine' });
    assert.equal((await page.ask({ type: 'double', number: 21 })).value, 42);
    for (const wrong of [
      { type: 'double', number: '21' },
      { type: 'double', number: 21, more: 1 },
      { type: 'health' },
    ])
      assert.equal((await page.ask(wrong)).reason, 'bad-message');
    const shell = await page.ask({ type: 'shell.open', machine: 'n1', size: { columns: 80, rows: 24 } });
    assert.equal(shell.message, 'n1 is off.');
    send({ type: 'rain' });
    await page.until(() => page.messages.some(({ type }) => String(type) === 'rain'));
  }
  assert.ok(isClosed);
});
