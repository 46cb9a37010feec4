/**
 * A machine that the plan doesn't have: it describes itself, gets the next name and address, and installs itself. The
 * steps that make its config are the book's, so those that they depend on are run first.
 */
import assert from 'node:assert/strict';
import { stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { eventually } from '../base/testing/eventually.ts';
import { tempFolder } from '../base/testing/temp-folder.ts';
import { PARTS } from '../cluster/pki/entry.ts';
import { machinePaths } from './paths.ts';
import { proposePlan } from './spec.ts';
import { installation } from './testing/installation.ts';
import { logged, noLab, planOf } from './testing/support.ts';

const STEPS = [...PARTS.map(key => `trust-${key}`), 'os-image', 'os-reader-key', 'os-config'];

/** The router's, which the plan will not have. */
const LEASE = '10.77.0.30';
const ADDRESS = '10.77.0.12';
const LIMIT_MS = 15 * 60_000;

const OPTIONS = {
  skip: noLab || (!process.env.KFS_FULL && 'takes minutes: kfs test slow --only network'),
  timeout: 2 * LIMIT_MS,
};

/** A lab whose second machine is unknown to the plan and still off, while one such machine is welcome. */
async function welcoming(t: TestContext) {
  const made = installation(t);
  const { state, lab, kfs } = made;
  await writeFile(join(state, 'cluster.yaml'), proposePlan(1, 'uml', 'lab/ssh_config'));
  await kfs('run', ...STEPS);
  await kfs('install', 'boot', '--out', join(state, 'network'));

  const there = await planOf(tempFolder(t), 2);
  there.machines[1]!.address = LEASE;
  const settings = { memory: 1024, disk: 20, data: 10, mirror: join(state, 'mirror') };
  await lab.up({ plan: there, settings: { ...settings, image: join(state, 'network') } });

  await made.serve();
  await kfs('install', 'welcome', '1', '--for', '30m');
  return made;
}

test('a PC with data on one disk reboots, and neither its disks nor the plan change', OPTIONS, async t => {
  const { status, lab } = await welcoming(t);
  const { disk } = machinePaths(lab.paths, 'n2');
  await writeFile(disk(1), 'holiday photos', { flag: 'r+' });
  const written = () => Promise.all([0, 1].map(async index => (await stat(disk(index))).mtimeMs));
  const before = await written();
  await lab.power('n2', 'on');
  const rebooted = /this machine can't join.*nothing was changed.*Linux version/s;
  await logged(lab, 'n2', rebooted, LIMIT_MS);
  assert.deepEqual(await written(), before);
  const { machines, welcome } = await status();
  assert.deepEqual([machines.length, welcome.left], [1, 1]);
});

test(
  'a welcome machine joins the plan, and answers at its address there under its own host key',
  OPTIONS,
  async t => {
    const { status, lab, login } = await welcoming(t);
    await lab.power('n2', 'on');
    // The lab's own ssh_config knows the machine only by its lease.
    const options = [
      `ProxyCommand=${lab.paths.connect} ${ADDRESS} 22`,
      'ProxyUseFdpass=yes',
      'HostKeyAlias=n2',
      'BatchMode=yes',
    ];
    const ssh = (command: string) =>
      login(ADDRESS, command, ['-F', 'none', ...options.map(one => `-o${one}`)]);
    await eventually(() => ssh('echo up').catch(() => ''), LIMIT_MS, 1000);
    assert.equal(await ssh('systemctl is-system-running --wait; hostname'), 'running\nn2');

    const { machines, welcome, requests } = await status();
    assert.deepEqual([machines.length, machines[1].name, machines[1].handed?.address], [2, 'n2', LEASE]);
    assert.deepEqual([welcome.left, requests.length], [0, 1]);
  },
);
