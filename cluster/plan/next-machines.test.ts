import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ALL, testPlan } from '../testing/plan.ts';
import { nextMachines, singleMemberAdvice } from './next-machines.ts';
import { planIn } from './testing/parsed.ts';
import { ONE, replaced, THREE } from './testing/plans.ts';

const LAB = planIn(`${ONE}    power: lab\n`);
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
  assert.deepEqual(nextMachines(planIn(THREE), [MAC])[0]?.roles, ['storage', 'node']);
  assert.deepEqual(nextMachines(planIn(THREE), [{ ...MAC, data: [] }])[0]?.roles, ['node']);
});

test('one machine more than two does not make an even number of members', () => {
  const two = testPlan(ALL, ['node']);
  assert.deepEqual(nextMachines(two, [MAC])[0]?.roles, ['storage', 'node']);
  assert.deepEqual(nextMachines(two, [MAC, MAC])[0]?.roles, ['etcd', 'control', 'storage', 'node']);
});

test('an address that something else has is left out', () => {
  const api = planIn(replaced(ONE, '192.0.2.20', '192.0.2.22'));
  assert.equal(nextMachines(api, [MAC])[0]?.address, '192.0.2.23');
});

test('what is said of a machine holds', () => {
  const [machine] = nextMachines(planIn(ONE), [
    { ...MAC, name: 'big', disk: '/dev/nvme0n1', roles: ['node'] },
  ]);
  assert.deepEqual([machine?.name, machine?.disk, machine?.roles], ['big', '/dev/nvme0n1', ['node']]);
  assert.equal(machine?.mac, '52:54:00:00:00:09');
});

test('what only the machine can tell is asked for', () => {
  assert.throws(() => nextMachines(planIn(ONE), [{}]), { code: 'usage', message: /MAC address/ });
  const own = planIn(replaced(ONE, 'disk: /dev/vda', 'disk: /dev/disk/by-id/ata-X_1'));
  assert.throws(() => nextMachines(own, [MAC]), { code: 'usage', message: /ata-X_1/ });
});

test('the range for other devices and the time server are left out', () => {
  const text = replaced(ONE, 'api:', '  devices: 192.0.2.22-192.0.2.99\n  time: [192.0.2.100]\napi:');
  assert.equal(nextMachines(planIn(text), [MAC])[0]?.address, '192.0.2.101');
});

test('a reserved address is left out', () => {
  const nas = '  reservations: [{ name: nas, mac: 02:00:00:00:00:09, address: 192.0.2.22 }]\napi:';
  assert.equal(nextMachines(planIn(replaced(ONE, 'api:', nas)), [MAC])[0]?.address, '192.0.2.23');
});

test('what a later machine of the same command asks for is left to it', () => {
  const [first] = nextMachines(LAB, [
    {},
    { name: 'n2', address: '192.0.2.22', mac: '52:54:00:00:00:02', roles: ['node'] },
  ]);
  assert.deepEqual(
    [first?.name, first?.address, first?.mac, first?.roles],
    ['n3', '192.0.2.23', '52:54:00:00:00:03', ['storage', 'node']],
  );
});

test('a name keeps its leading zeros', () => {
  for (const [last, next] of Object.entries({
    node01: 'node02',
    'k8s-009': 'k8s-010',
    n99: 'n100',
    attic: 'n2',
  }))
    assert.equal(nextMachines(planIn(replaced(ONE, 'n1', last)), [MAC])[0]?.name, next);
});

test('a machine without the role storage inherits no data disk', () => {
  for (const text of [ONE, replaced(ONE, '/dev/vdb', '/dev/disk/by-id/ata-X_1')])
    assert.deepEqual(nextMachines(planIn(text), [{ ...MAC, roles: ['node'] }])[0]?.data, []);
});

test('several machines with one member of etcd get advice', () => {
  const three = planIn(THREE);
  assert.equal(singleMemberAdvice(three), undefined);
  assert.equal(singleMemberAdvice(LAB), undefined);
  for (const machine of three.machines.slice(1)) machine.roles = ['node'];
  assert.match(singleMemberAdvice(three) ?? '', /only n1 has the role etcd.*give n2 and n3 the roles/s);
});
