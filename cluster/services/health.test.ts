import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { test } from 'node:test';
import type { Machine } from '../../runner/machine/machine.ts';
import { eventually } from '../../runner/machine/testing/sshd.ts';
import { emptyState } from '../pki/testing/lab.ts';
import { lab, machine } from '../testing/plan.ts';
import { HealthService } from './health.ts';

/** Three real machines that never answer. The host key of n3 isn't pinned. */
function service() {
  const paths = emptyState();
  mkdirSync(dirname(paths.knownHosts));
  writeFileSync(paths.knownHosts, 'n1 ssh-ed25519 AAAA\nn2 ssh-ed25519 AAAA\n');
  const plan = lab({ machines: [1, 2, 3].map(number => machine(number, { power: 'manual' })) });
  const asked = new Map<string, AbortSignal | undefined>();
  const silent = (name: string): Pick<Machine, 'monitor'> => ({
    monitor: (_monitor, signal) => new Promise<never>(() => asked.set(name, signal)),
  });
  const runner = { plan: () => plan, cells: () => [], machine: silent as (name: string) => Machine };
  return { health: new HealthService(runner, paths), asked };
}

test('machines are asked side by side, only with a pinned key, and only while somebody looks', async t => {
  const { health, asked } = service();
  t.after(() => health.close());
  assert.equal(asked.size, 0);
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const first = await health.look();
  assert.deepEqual(
    first?.machines.map(({ state }) => state),
    ['asking', 'asking', 'planned'],
  );
  await eventually(() => asked.size >= 2);
  assert.deepEqual([...asked.keys()], ['n1', 'n2']);
  t.mock.timers.tick(9000);
  await health.look();
  t.mock.timers.tick(9000);
  await Promise.resolve();
  assert.equal(asked.get('n1')?.aborted, false);
  t.mock.timers.tick(1000);
  await Promise.resolve();
  assert.equal(asked.get('n1')?.aborted, true);
});

test('a real machine has no switches', async () => {
  await assert.rejects(service().health.press('n1', 'cut'), /n1 isn't a machine of the lab/);
});
