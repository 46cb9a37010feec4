import assert from 'node:assert/strict';
import { test } from 'node:test';
import { defaultRoles, freeAddress, missingFlags, parseMachine, planFrom } from './answers.ts';
import { composePlan } from './compose.ts';
import { parsePlan } from './load.ts';
import { planSchema } from './schema.ts';
import { planIn } from './testing/parsed.ts';

const MACHINE = { mac: '52:54:00:00:00:01', address: '192.0.2.21', disk: '/dev/sda' };

test('a machine is read from one flag, lists by plus signs', () => {
  const given = parseMachine(
    'name=n1,mac=52:54:00:00:00:01,address=192.0.2.21,disk=/dev/sda,data=/dev/sdb+/dev/sdc,roles=etcd+node',
  );
  assert.deepEqual(given, {
    ...MACHINE,
    name: 'n1',
    data: ['/dev/sdb', '/dev/sdc'],
    roles: ['etcd', 'node'],
  });
});

test('a flag that is no machine says how to write one', () => {
  for (const text of ['n1', 'nam=n1', 'name=', 'name=n1,name=n2']) {
    assert.throws(() => parseMachine(text), { code: 'usage' }, text);
  }
});

test('what has no default must be answered, and is named by its flag', () => {
  assert.deepEqual(missingFlags({}), ['--subnet', '--machine']);
  const answers = { subnet: '203.0.113.0/24', machine: [{ name: 'n1', disk: '/dev/sda' }] };
  assert.deepEqual(missingFlags(answers), ['--workstation', 'mac=, address= in --machine n1']);
  assert.deepEqual(missingFlags({ ...answers, workstation: '203.0.113.9', machine: [MACHINE] }), []);
});

test('the first machine holds every role it can, a further one runs pods', () => {
  assert.deepEqual(defaultRoles(0, ['/dev/sdb']), ['etcd', 'control', 'storage', 'node']);
  assert.deepEqual(defaultRoles(0, []), ['etcd', 'control', 'node']);
  assert.deepEqual(defaultRoles(1, ['/dev/sdb']), ['storage', 'node']);
  assert.deepEqual(defaultRoles(1, undefined), ['node']);
});

test('the API gets a high address that nobody in the plan has', () => {
  assert.equal(freeAddress('192.0.2.0/24', []), '192.0.2.254');
  assert.equal(freeAddress('192.0.2.0/24', ['192.0.2.254', '192.0.2.253']), '192.0.2.252');
  assert.equal(freeAddress('192.0.2.0/30', ['192.0.2.1', '192.0.2.2']), '');
});

test('few answers make a plan that nothing is wrong with, and its text reads back as the same plan', () => {
  const written = planFrom({
    subnet: '192.0.2.0/24',
    workstation: '192.0.2.10',
    machine: [MACHINE, { ...MACHINE, mac: '52-54-00-00-00-02', address: '192.0.2.22' }],
  });
  const { plan, issues } = parsePlan(composePlan(written), 'cluster.yaml');
  assert.deepEqual(issues, []);
  assert.deepEqual(plan, JSON.parse(JSON.stringify(planSchema.parse(written))));
  assert.deepEqual(
    plan?.machines.map(({ name, mac }) => [name, mac]),
    [
      ['n1', '52:54:00:00:00:01'],
      ['n2', '52:54:00:00:00:02'],
    ],
  );
});

test('every answer reaches the file', () => {
  const top = { name: 'lab', domain: 'k.example.org', pods: '10.2.0.0/16', services: '10.3.0.0/16' };
  const servers = { dns: ['9.9.9.9'], time: ['time.example.org'] };
  const network = { subnet: '192.0.2.0/24', router: '192.0.2.254', workstation: '192.0.2.2', ...servers };
  const machine = { ...MACHINE, disk: '/dev/disk/by-id/ata-x', contents: 'erase', power: 'lab' } as const;
  const written = planFrom({
    ...{ ...top, ...network, machine: [machine] },
    ...{ apiName: 'kube.k.example.org', apiAddress: '192.0.2.5', mirrorPort: 8081 },
    ...{ sshUser: 'me', sshKey: '/keys/with space' },
  });
  assert.partialDeepStrictEqual(planIn(composePlan(written)), {
    ...{ ...top, network, machines: [machine] },
    api: { name: 'kube.k.example.org', address: '192.0.2.5' },
    mirror: { port: 8081 },
    ssh: { user: 'me', key: '/keys/with space' },
  });
});

test('data disks can be none, and their names can contain signs', () => {
  for (const text of ['data=', 'data=none', ' Data = None, '])
    assert.deepEqual(parseMachine(text), { data: [] });
  const disk = '/dev/disk/by-id/usb-X+_#1=2';
  assert.deepEqual(parseMachine(`data=${disk}+/dev/sdb+sdc`).data, [disk, '/dev/sdb', 'sdc']);
});

test('a value without its key gets advice that fits it', () => {
  assert.throws(() => parseMachine('52:54:00:00:00:01'), { next: 'write `mac=52:54:00:00:00:01`' });
  assert.throws(() => parseMachine('roles=storage,node'), { next: /join several values with `\+`/ });
});
