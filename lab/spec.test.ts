import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { tempFolder } from '../base/testing/temp-folder.ts';
import { backendOf, checkPlan, DEFAULTS, deviceName, proposePlan, readPlan, settled } from './spec.ts';

const file = join(tempFolder(), 'cluster.yaml');
const read = (text: string) => writeFile(file, text).then(() => readPlan(file));

test('a proposed plan is one that the lab can make, on either backend and for any number of machines', async () => {
  for (const backend of ['uml', 'qemu'] as const) {
    for (const count of [1, 2, 3, 10]) {
      const plan = await read(proposePlan(count, backend, 'lab/ssh_config'));
      assert.equal(plan.machines.length, count);
      checkPlan(plan, backend);
    }
  }
});

test('the first machine has the address .11 and a MAC that shows it', async () => {
  const { machines, network } = await read(proposePlan(2, 'uml', 'lab/ssh_config'));
  assert.deepEqual(machines[0], {
    name: 'n1',
    mac: '52:54:00:77:00:11',
    address: '10.77.0.11',
    disk: '/dev/ubda',
    data: ['/dev/ubdb'],
  });
  assert.equal(network.workstation, '10.77.0.2');
  assert.deepEqual(network.hosts, { 'api.kfs.home.arpa': '10.77.0.10' });
});

test('a MAC address may be written in any way that a plan may have, and values may be merged in', async () => {
  const text = proposePlan(2, 'uml', 'x')
    .replace('52:54:00:77:00:11', '52-54-00-AB-CD-EF')
    .replace('52:54:00:77:00:12', '5254.00ab.cdee')
    .replace('- name: n1', '- &first\n    name: n1')
    .replace(/- name: n2([\s\S]*) {4}power: lab\n/, '- <<: *first\n    name: n2$1');
  const { machines } = await read(text);
  assert.deepEqual(
    machines.map(({ name, mac }) => `${name} ${mac}`),
    ['n1 52:54:00:ab:cd:ef', 'n2 52:54:00:ab:cd:ee'],
  );
});

test('disks are named as the backend names them', () => {
  assert.equal(deviceName('uml', 0), '/dev/ubda');
  assert.equal(deviceName('qemu', 2), '/dev/vdc');
});

test('a plan whose disks have the names of the other backend is refused with the right name', async () => {
  const plan = await read(proposePlan(1, 'qemu', 'x'));
  assert.throws(() => checkPlan(plan, 'uml'), {
    code: 'lab-failed',
    message: /name for a disk of n1 is \/dev\/vda, but with the uml backend the name is \/dev\/ubda/,
    next: /--backend qemu.*write \/dev\/ubda in the plan/,
  });
});

test("a disk of QEMU's may be named by its serial number, of which each has its own", async () => {
  const plan = await read(proposePlan(1, 'qemu', 'x'));
  for (const name of ['/dev/disk/by-serial/DISK0-n1', '/dev/disk/by-id/virtio-DISK0-n1']) {
    plan.machines[0]!.disk = name;
    checkPlan(plan, 'qemu');
    assert.throws(() => checkPlan(plan, 'uml'), { code: 'lab-failed' });
  }
  plan.machines[0]!.disk = '/dev/disk/by-serial/DISK1-n1';
  assert.throws(() => checkPlan(plan, 'qemu'), { message: /the name is \/dev\/vda/ });
});

test('a further machine with the disks of a PC is a PC, and all its disks must be', async () => {
  const plan = await read(proposePlan(3, 'uml', 'lab/ssh_config'));
  plan.machines[1]!.disk = '/dev/vda';
  assert.throws(() => checkPlan(plan, 'uml'), { message: /disk of n2 is \/dev\/ubdb.* is \/dev\/vdb/ });
  plan.machines[1]!.data = ['/dev/vdb'];
  checkPlan(plan, 'uml');
  assert.deepEqual(
    plan.machines.map(machine => backendOf(machine, 'uml')),
    ['uml', 'qemu', 'uml'],
  );
});

test('two machines with one MAC or address would get one lease, and are refused', async () => {
  for (const [field, value] of [
    ['mac', '52:54:00:77:00:11'],
    ['address', '10.77.0.11'],
    ['name', 'n1'],
  ] as const) {
    const plan = await read(proposePlan(2, 'uml', 'x'));
    plan.machines[1]![field] = value;
    assert.throws(() => checkPlan(plan, 'uml'), {
      code: 'lab-failed',
      message: new RegExp(`both have the ${field}`),
    });
  }
  const plan = await read(proposePlan(1, 'uml', 'x'));
  plan.machines[0]!.address = '10.77.0.1';
  assert.throws(() => checkPlan(plan, 'uml'), { message: /n1 and the router both have the address/ });
});

test('what is not a plan is refused with what to do', async () => {
  await assert.rejects(read('a: [b'), { code: 'plan-invalid', message: /isn't valid YAML/ });
  await assert.rejects(read('name: x'), { code: 'plan-invalid', next: 'kfs plan init' });
});

test('a setting stays as it was until another is given, and an image until it is to be forgotten', () => {
  const before = settled(undefined, { image: '/i', memory: 512 });
  assert.deepEqual(settled(before, {}), { ...DEFAULTS, image: '/i', memory: 512 });
  assert.equal(settled(before, { image: undefined, memory: 1024 }).image, undefined);
});
