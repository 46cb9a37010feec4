import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stripVTControlCharacters } from 'node:util';
import { assess } from '../../cluster/observe/health/assess.ts';
import type { MachineSeen } from '../../cluster/observe/health/seen.ts';
import { NOW, wellCluster } from '../../cluster/observe/health/testing/seen.ts';
import { healthText } from './health.ts';

/** The row of n2 in the table, and its details. */
function shown(spoil: (machine: MachineSeen) => void) {
  const seen = wellCluster();
  spoil(seen.machines.get('n2')!);
  const text = stripVTControlCharacters(healthText(assess(seen), true));
  return { text, row: /^. n2 {2}.*/m.exec(text)![0], details: /^n2\n( {2}.*\n)+/m.exec(text)![0] };
}

test('a machine whose tests pass has a tick', () => {
  const { row, details } = shown(() => {});
  assert.match(row, /^✔ .* (\d+)\/\1$/);
  assert.match(details, /✔ etcd/);
});

test('a machine whose kfs-status gave no answer has no tick, whatever it said before', () => {
  const lost = { problem: new Error('the connection closed'), askedAt: NOW };
  for (const before of [{}, wellCluster().machines.get('n2')!.status]) {
    const { text, row, details } = shown(machine => {
      machine.status = { ...before, ...lost };
    });
    assert.match(text, /n2: the test kfs-status fails: the connection closed/);
    assert.match(row, /^✘ .* 0\/1$/);
    assert.doesNotMatch(details, /✔/);
  }
});

test('results from before a machine was away have no tick', () => {
  const back = shown(machine => {
    machine.backAt = NOW;
  });
  const silent = shown(({ pulse, status }) => {
    pulse.problem = status.problem = new Error('no route');
  });
  assert.match(back.row, /^· .* -$/);
  assert.match(silent.row, /^✘ .* -$/);
  for (const { details } of [back, silent]) {
    assert.match(details, /· etcd +was ok/);
    assert.doesNotMatch(details, /✔/);
  }
});
