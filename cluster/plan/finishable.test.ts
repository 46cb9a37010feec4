import assert from 'node:assert/strict';
import { test } from 'node:test';
import { statePaths } from '../../runner/state.ts';
import { parseMachine, planFrom } from './answers.ts';
import { composePlan } from './compose.ts';
import { environmentFor } from './environment.ts';
import { parseFinishablePlan } from './finishable.ts';
import { parsePlan } from './load.ts';

const planWith = (keys: string) =>
  composePlan(
    planFrom({
      subnet: '10.77.0.0/24',
      workstation: '10.77.0.2',
      machine: [parseMachine(`mac=52:54:00:00:00:01,address=10.77.0.11,disk=/dev/sda,${keys}`)],
    }),
  );

const variables = (keys: string) =>
  environmentFor(parseFinishablePlan(planWith(keys), 'plan').plan!, statePaths('/state'), 'n1', {
    checkout: '/book',
  });

test('a first machine with one disk shares it with Ceph', () => {
  assert.equal(variables('').KFS_DATA_DISKS, '/dev/disk/by-partlabel/osd');
  assert.equal(
    variables('data=/dev/disk/by-id/a+system').KFS_DATA_DISKS,
    '/dev/disk/by-id/a /dev/disk/by-partlabel/osd',
  );
});

test('a plan without Ceph fails its check, and still loads', () => {
  assert.match(parseFinishablePlan(planWith('data=none'), 'plan').issues[0]!.what, /can't get past Ceph/);
  assert.ok(parsePlan(planWith('data=none'), 'plan').plan);
});

test('a real machine has a serial console only if the plan names one', () => {
  const ports = ['', 'console=ttyS1', 'power=lab', 'power=lab,console=screen'].map(
    keys => variables(keys).KFS_SERIAL_PORT,
  );
  assert.deepEqual(ports, ['', 'ttyS1', 'ttyS0', '']);
});
