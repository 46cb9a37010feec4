import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parsePlan } from './load.ts';
import { nextMachines } from './next-machines.ts';
import type { Plan } from './plan.ts';
import { ONE, replaced, THREE } from './testing/plans.ts';

const plan = (text: string): Plan => parsePlan(text, 'cluster.yaml').plan ?? assert.fail();
const LAB = plan(`${ONE}    power: lab\n`);
const MAC = { mac: '52-54-00-00-00-09' };

test('two machines more hold everything that the first one holds', () => {
  const joined = nextMachines(LAB, [{}, {}]);
  assert.deepEqual(
    joined.map(({ name, mac, address }) => [name, mac, address]),
    [
      ['n2', '52:54:00:00:00:02', '192.0.2.22'],
      ['n3', '52:54:00:00:00:03', '192.0.2.23'],
    ],
  );
  for (const { roles, disk, data, power } of joined)
    assert.deepEqual([roles, disk, data, power], [LAB.machines[0]!.roles, '/dev/vda', ['/dev/vdb'], 'lab']);
});

test('a second machine alone, and a fourth, have no vote', () => {
  assert.deepEqual(nextMachines(LAB, [{}])[0]?.roles, ['storage', 'node']);
  assert.deepEqual(nextMachines(plan(THREE), [MAC])[0]?.roles, ['storage', 'node']);
  assert.deepEqual(nextMachines(plan(THREE), [{ ...MAC, data: [] }])[0]?.roles, ['node']);
});

test('one machine more than two does not make an even number of members', () => {
  const second = ONE.slice(ONE.indexOf('  - name'))
    .replace(/\[etcd.*\]/, '[node]')
    .replaceAll('1\n', '2\n');
  const two = plan(ONE + second.replace('name: n1', 'name: n2'));
  assert.deepEqual(nextMachines(two, [MAC])[0]?.roles, ['storage', 'node']);
  assert.deepEqual(nextMachines(two, [MAC, MAC])[0]?.roles, ['etcd', 'control', 'storage', 'node']);
});

test('an address that something else has is left out', () => {
  const api = plan(replaced(ONE, '192.0.2.20', '192.0.2.22'));
  assert.equal(nextMachines(api, [MAC])[0]?.address, '192.0.2.23');
});

test('what is said of a machine holds', () => {
  const [machine] = nextMachines(plan(ONE), [{ ...MAC, name: 'big', disk: '/dev/nvme0n1', roles: ['node'] }]);
  assert.deepEqual([machine?.name, machine?.disk, machine?.roles], ['big', '/dev/nvme0n1', ['node']]);
  assert.equal(machine?.mac, '52:54:00:00:00:09');
});

test('what only the machine can tell is asked for', () => {
  assert.throws(() => nextMachines(plan(ONE), [{}]), { code: 'usage', message: /MAC address/ });
  const own = plan(replaced(ONE, 'disk: /dev/vda', 'disk: /dev/disk/by-id/ata-X_1'));
  assert.throws(() => nextMachines(own, [MAC]), { code: 'usage', message: /ata-X_1/ });
});
