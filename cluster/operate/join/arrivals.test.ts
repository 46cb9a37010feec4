import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Arrivals } from './arrivals.ts';

test('machines that were switched on together join together, and one that stays away holds up the others for five minutes', async () => {
  const up = new Set(['n4']);
  const arrivals = new Arrivals(name => ({
    facts: async () => {
      if (!up.has(name)) throw new Error('no answer');
      return { machineId: name, bootId: '', user: '', host: '' };
    },
    close: async () => {},
  }));
  assert.deepEqual(await arrivals.ready([], 0), []);
  assert.deepEqual(await arrivals.ready(['n4', 'n5'], 1000), []);
  assert.deepEqual(await arrivals.ready(['n4', 'n5'], 302_000), ['n4']);
  up.add('n5');
  assert.deepEqual(await arrivals.ready(['n4', 'n5'], 302_001), ['n4', 'n5']);
  up.clear();
  assert.deepEqual(await arrivals.ready(['n4'], 330_000), []);
  up.add('n4');
  assert.deepEqual(await arrivals.ready(['n4', 'n6'], 370_000), [], 'it has just come back');
});
