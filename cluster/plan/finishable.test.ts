import assert from 'node:assert/strict';
import { test } from 'node:test';
import { statePaths } from '../../runner/state.ts';
import { environmentFor } from './environment.ts';
import { parseFinishablePlan } from './finishable.ts';
import { parsePlan } from './load.ts';
import { initText } from './testing/parsed.ts';

const variables = (keys: string) =>
  environmentFor(parseFinishablePlan(initText(keys), 'plan').plan!, statePaths('/state'), 'n1');

test('a first machine with one disk shares it with Ceph', () => {
  assert.equal(variables('').KFS_DATA_DISKS, '/dev/disk/by-partlabel/osd');
  assert.equal(
    variables('data=/dev/disk/by-id/a+system').KFS_DATA_DISKS,
    '/dev/disk/by-id/a /dev/disk/by-partlabel/osd',
  );
});

test('a plan without Ceph fails its check, and still loads', () => {
  assert.match(parseFinishablePlan(initText('data=none'), 'plan').issues[0]!.what, /can't get past Ceph/);
  assert.ok(parsePlan(initText('data=none'), 'plan').plan);
});

test('a real machine has a serial console only if the plan names one', () => {
  const ports = ['', 'console=ttyS1', 'power=lab', 'power=lab,console=screen'].map(
    keys => variables(keys).KFS_SERIAL_PORT,
  );
  assert.deepEqual(ports, ['', 'ttyS1', 'ttyS0', '']);
});
