/**
 * A machine that the plan doesn't have: it describes itself, gets the next name and address, and installs itself. The
 * steps that make its config are the book's, so those that they depend on are run first.
 */
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { type TestContext, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { PARTS } from '../cluster/pki/entry.ts';
import type { Lab } from './lab.ts';
import { machinePaths } from './paths.ts';
import { proposePlan } from './spec.ts';
import { end } from './testing/installation.ts';
import { closedLab, noLab, planOf } from './testing/support.ts';

const run = promisify(execFile);
const KFS = resolve(import.meta.dirname, '..', 'kfs');

const STEPS = [...PARTS.map(key => `trust-${key}`), 'os-image', 'os-reader-key', 'os-config'];

/** The router's, which the plan will not have. */
const LEASE = '10.77.0.30';
const LIMIT_MS = 15 * 60_000;

const OPTIONS = {
  skip: noLab || (!process.env.KFS_FULL && 'takes minutes: kfs test slow --only network'),
  timeout: 2 * LIMIT_MS,
};

/** A lab whose second machine is unknown to the plan and still off, while one such machine is welcome. */
async function welcoming(t: TestContext) {
  const state = await mkdtemp(join(tmpdir(), 'kfs-welcome-'));
  t.after(() => rm(state, { recursive: true, force: true }));
  const kfs = async (...words: string[]) => (await run(KFS, ['--state', state, ...words])).stdout;
  await writeFile(join(state, 'cluster.yaml'), proposePlan(1, 'uml', 'lab/ssh_config'));
  await kfs('run', ...STEPS);
  await kfs('install', 'boot', '--out', join(state, 'network'));

  const lab = closedLab(join(state, 'lab'));
  t.after(() => lab.down({ erase: true }));
  const folder = await mkdtemp(join(state, 'there-'));
  const there = await planOf(folder, 2);
  there.machines[1]!.address = LEASE;
  const settings = { memory: 1024, disk: 20, data: 10, mirror: join(state, 'mirror') };
  await lab.up({ plan: there, settings: { ...settings, image: join(state, 'network') } });

  const server = spawn(KFS, ['--state', state, 'install', 'serve'], { stdio: ['ignore', 'pipe', 'inherit'] });
  t.after(() => end(server));
  await once(server.stdout!, 'data');
  await kfs('install', 'welcome', '1', '--for', '30m');
  return { state, kfs, lab };
}

test('a PC with data on one disk reboots, and neither its disks nor the plan change', OPTIONS, async t => {
  const { kfs, lab } = await welcoming(t);
  const { disk, log } = machinePaths(lab.paths, 'n2');
  await writeFile(disk(1), 'holiday photos', { flag: 'r+' });
  const written = () => Promise.all([0, 1].map(async index => (await stat(disk(index))).mtimeMs));
  const before = await written();
  await lab.power('n2', 'on');
  const rebooted = /this machine can't join.*nothing was changed.*Linux version/s;
  for (const limit = Date.now() + LIMIT_MS; Date.now() < limit; await sleep(1000))
    if (rebooted.test(await readFile(log, 'utf8'))) break;
  assert.match(await readFile(log, 'utf8'), rebooted);
  assert.deepEqual(await written(), before);
  const { machines, welcome } = JSON.parse(await kfs('--json', 'install', 'status'));
  assert.deepEqual([machines.length, welcome.left], [1, 1]);
});

test(
  'a welcome machine joins the plan, and answers at its address there under its own host key',
  OPTIONS,
  async t => {
    const { state, kfs, lab } = await welcoming(t);
    await lab.power('n2', 'on');
    const login = loginAt('10.77.0.12', lab, state);
    for (const limit = Date.now() + LIMIT_MS; Date.now() < limit; await sleep(1000))
      if (
        await login('true').then(
          () => true,
          () => false,
        )
      )
        break;
    assert.equal(await login('systemctl is-system-running --wait; hostname'), 'running\nn2\n');

    const { machines, welcome, requests } = JSON.parse(await kfs('--json', 'install', 'status'));
    assert.deepEqual([machines.length, machines[1].name, machines[1].handed?.address], [2, 'n2', LEASE]);
    assert.deepEqual([welcome.left, requests.length], [0, 1]);
  },
);

/** The lab's own ssh_config knows the machine only by its lease. */
const loginAt = (address: string, lab: Lab, state: string) => async (command: string) => {
  const options = [
    ...[`UserKnownHostsFile=${state}/ssh/known_hosts`, 'StrictHostKeyChecking=yes', 'HostKeyAlias=n2'],
    ...[`ProxyCommand=${lab.paths.connect} ${address} 22`, 'ProxyUseFdpass=yes', 'BatchMode=yes'],
  ];
  const who = ['-F', 'none', '-i', join(state, 'ssh', 'id_ed25519'), '-l', 'core'];
  return (await run('ssh', [...who, ...options.flatMap(option => ['-o', option]), address, command])).stdout;
};
