import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Words } from '../testing/book.ts';
import { testPlan } from '../testing/plan.ts';
import { openSteps, said } from '../testing/runner-fixture.ts';
import { scriptedMachine } from '../testing/scripted-machine.ts';

/** A finished book on one machine. `passes` decides each check of `kfs check`, and sees the others that run with it. */
async function checked(t: TestContext, words: Words, passes: (check: string, others: string[]) => boolean) {
  const { machine } = scriptedMachine('n1');
  machine.capture = async () => ({ status: 0, output: '', timedOut: false });
  const fixture = await openSteps(t, words, { plan: testPlan(['etcd']), machines: () => machine });
  await fixture.series();
  const running = new Set<string>();
  const looks: string[][] = [];
  machine.capture = async check => {
    running.add(check);
    await sleep(0);
    const others = [...running].filter(other => other !== check);
    looks.push([check, ...others]);
    await sleep(20);
    running.delete(check);
    return { status: passes(check, others) ? 0 : 1, output: '', timedOut: false };
  };
  fixture.events.length = 0;
  const results = await fixture.runner.series({ what: [] }, { by: 'test', mode: 'check', keepGoing: true });
  return { fixture, looks, said: said(results) };
}

const steps = (...names: string[]): Words =>
  Object.fromEntries(names.map(name => [`step:${name}`, { on: 'all', check: name }]));

test('a machine runs two checks at once, but only one gate, and the same text once', async t => {
  const gate = (text: string) => ({ on: 'all', text }) as const;
  const words = {
    'gate:g': gate('G'),
    'gate:h': gate('H'),
    'gate:again': gate('G'),
    ...steps('a', 'b', 'c'),
  };
  const { looks, said } = await checked(t, words, () => true);
  assert.deepEqual(
    said,
    ['g', 'h', 'again', 'a', 'b', 'c'].map(name => `${name} proven`),
  );
  assert.deepEqual(looks.map(([check]) => check).sort(), ['G', 'H', 'a', 'b', 'c']);
  assert.equal(Math.max(...looks.map(({ length }) => length)), 2);
  assert.ok(!looks.some(together => together.includes('G') && together.includes('H')));
});

test('a check that fails only beside another one is no drift, and the journal never hears of it', async t => {
  const { fixture, looks, said } = await checked(
    t,
    steps('shy', 'fine', 'broken'),
    (check, others) => check === 'fine' || (check === 'shy' && others.length === 0),
  );
  assert.deepEqual(said, ['shy proven', 'fine proven', 'broken check-failed']);
  assert.deepEqual([looks[0], ...looks.slice(-2)], [['shy', 'fine'], ['shy'], ['broken']]);
  assert.equal(fixture.all('run.started').length, 3);
  assert.deepEqual([fixture.status('shy', 'n1'), fixture.status('broken', 'n1')], ['done', 'drifted']);
});
