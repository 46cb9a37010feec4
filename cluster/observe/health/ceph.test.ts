import assert from 'node:assert/strict';
import { test } from 'node:test';
import { execa } from 'execa';
import type { Machine } from '../../../runner/machine/machine.ts';
import { askCeph } from './ceph.ts';
import { answer } from './testing/answers.ts';

/** Runs the real script on these answers of `ceph`. */
async function serversIn(ANSWERS: string) {
  const capture = async (script: string) => {
    const standIns = 'systemctl() { :; }; sudo() { cat > /dev/null; echo "$ANSWERS"; }';
    const { exitCode, stdout } = await execa('bash', ['-c', `${standIns}\n${script}`], { env: { ANSWERS } });
    return { status: exitCode, output: stdout };
  };
  const machine = { name: 'n1', capture } as unknown as Machine;
  return (await askCeph(machine, new AbortController().signal)).metadataServers;
}

test('Ceph leaves the count of standby metadata servers out when there is none', async () => {
  const healthy = answer('ceph.txt');
  assert.deepEqual(await serversIn(healthy), { active: 1, standby: 2 });
  assert.deepEqual(await serversIn(healthy.replace(',"up:standby":2', '')), { active: 1, standby: 0 });
  assert.equal(await serversIn(healthy.replace('"fsmap"', '"other"')), null);
});
