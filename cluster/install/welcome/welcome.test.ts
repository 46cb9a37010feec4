import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { tempFolder } from '../../../base/testing/temp-folder.ts';
import { Welcomes } from './welcome.ts';

const HOUR_MS = 3_600_000;

async function welcomeFor(t: TestContext, count: number): Promise<Welcomes> {
  const folder = tempFolder(t);
  const welcomes = new Welcomes(folder);
  await welcomes.begin(count, new Date(Date.now() + HOUR_MS));
  return welcomes;
}

const countsOf = async (welcomes: Welcomes) => {
  const { left, joining } = await welcomes.now();
  return { left, joining: Object.keys(joining).length };
};

test('of machines that ask at once, only as many join as are welcome', async t => {
  const welcomes = await welcomeFor(t, 2);
  const joined = await Promise.all([...'abcde'].map(mac => welcomes.join(mac, () => mac)));
  assert.equal(joined.filter(Boolean).length, 2);
  assert.deepEqual(await countsOf(welcomes), { left: 0, joining: 2 });
});

test('a machine that the plan refuses uses up no place', async t => {
  const welcomes = await welcomeFor(t, 1);
  await assert.rejects(welcomes.join('a', () => assert.fail('no address is left')));
  assert.deepEqual(await countsOf(welcomes), { left: 1, joining: 0 });
});

test('a machine that has joined has a day to finish, even if the welcome ends', async t => {
  t.mock.timers.enable({ apis: ['Date'], now: Date.now() });
  const welcomes = await welcomeFor(t, 2);
  await welcomes.join('a');
  t.mock.timers.tick(2 * HOUR_MS);
  assert.deepEqual(await countsOf(welcomes), { left: 0, joining: 1 });
  t.mock.timers.tick(23 * HOUR_MS);
  assert.deepEqual(await countsOf(welcomes), { left: 0, joining: 0 });
});
