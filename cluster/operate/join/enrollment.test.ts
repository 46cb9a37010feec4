/** A machine that nobody has described joins a real plan; only the steps that make its config are left out. */

import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { tempFolder } from '../../../base/testing/temp-folder.ts';
import { proposePlan } from '../../../lab/spec.ts';
import { statePaths } from '../../../runner/state.ts';
import { Armings } from '../../install/arming.ts';
import { describer } from '../../install/welcome/describer.ts';
import { Welcomes } from '../../install/welcome/welcome.ts';
import { parseMachine } from '../../plan/answers.ts';
import { loadPlan } from '../../plan/load.ts';
import { enrollmentOf } from './enrollment.ts';

const NEW = '52:54:00:aa:bb:01';
const OTHER = '52:54:00:aa:bb:02';
const disk = (name: string, state = 'empty') => `disk /dev/${name} 21474836480 512 ${state} 0`;

const FROM = '192.0.2.9';

async function workstation(t: TestContext, welcome = 1) {
  const root = tempFolder(t);
  const paths = statePaths(root);
  const configs = join(root, 'os');
  mkdirSync(configs);
  const planOne = () => writeFileSync(paths.plan, proposePlan(1, 'uml', 'lab/ssh_config'));
  planOne();
  const said: string[] = [];
  const asked: string[] = [];
  const prepare = async (name: string) => {
    asked.push(name);
    writeFileSync(join(configs, `${name}.ign`), '{}');
  };
  const armings = new Armings(join(configs, 'install'));
  const welcomes = new Welcomes(join(configs, 'install'));
  const enrollment = { ...enrollmentOf({ paths, book: root }), prepare };
  const describe = describer({ armings, welcomes, configs, enrollment, tell: line => void said.push(line) });
  if (welcome > 0) await welcomes.begin(welcome, soon());
  const ask = (mac = NEW, disks = [disk('sda')]) => describe([`card ${mac}`, ...disks].join('\n'), FROM);
  return { ask, armings, welcomes, said, asked, planOne, plan: () => loadPlan(paths.plan) };
}

const soon = () => new Date(Date.now() + 60_000);

test('while nobody is welcome, a new machine changes nothing', async t => {
  const { ask, plan, armings } = await workstation(t, 0);
  assert.equal((await ask()).status, 200);
  assert.equal(plan().machines.length, 1);
  assert.deepEqual(await armings.expected(), []);
});

test('a welcome machine gets the next name and address, a worker’s roles, and is armed when it has a config', async t => {
  const { ask, plan, armings, welcomes, said } = await workstation(t);
  const disks = [disk('sda'), disk('sdb')];
  const first = await ask(NEW, disks);
  assert.deepEqual(first, { status: 202, text: 'this machine is n2 now, and waits for its config\n' });
  assert.match(
    said[0]!,
    /52:54:00:aa:bb:01\) is n2 now, 10\.77\.0\.12; system disk: \/dev\/sda; data disks: \/dev\/sdb$/,
  );
  assert.match(said[1]!, /^n2: \/dev\/sda is a better system disk than \/dev\/sdb, because /);
  const { name, address, roles, disk: system, data, mac } = plan().machines[1]!;
  assert.deepEqual(
    [name, address, roles, system, data],
    ['n2', '10.77.0.12', ['storage', 'node'], '/dev/sda', ['/dev/sdb']],
  );
  assert.equal(mac, NEW);
  while ((await ask(NEW, disks)).status === 202);
  const { armed } = await armings.of({ ...plan().machines[1]!, address });
  assert.equal(armed?.address, FROM, 'it asks from the address that it has now');
  assert.deepEqual(armed?.own, { address: '10.77.0.12/24', router: '10.77.0.1', dns: ['10.77.0.1'] });
  assert.deepEqual((await welcomes.now()).joining, {});
});

test('a machine that gets the name of one that was removed gets a config of its own', async t => {
  const { ask, asked, planOne } = await workstation(t, 2);
  for (const mac of [NEW, OTHER]) {
    while ((await ask(mac)).status === 202);
    planOne();
    await sleep(5); // so that the config is older than the next request
  }
  assert.deepEqual(asked, ['n2', 'n2']);
});

test('of two that ask at once, one is the last that may join', async t => {
  const { ask, plan } = await workstation(t);
  const answers = await Promise.all([NEW, OTHER].map(mac => ask(mac)));
  assert.deepEqual(
    answers.map(({ status }) => status),
    [202, 200],
  );
  assert.equal(plan().machines.length, 2);
});

test('a machine with somebody’s data is told why it may not join, and gets no installer again', async t => {
  const { ask, plan, welcomes } = await workstation(t);
  const pc = [disk('sda', 'used'), disk('sdb')];
  const { status, text } = await ask(NEW, pc);
  assert.equal(status, 409);
  assert.match(text, /isn't empty.*\/dev\/sda, 20 GiB, in use/);
  assert.deepEqual([plan().machines.length, (await welcomes.now()).left], [1, 1]);
  assert.deepEqual((await welcomes.now()).turnedAway, [NEW]);
  assert.equal((await ask(NEW, pc)).status, 200, 'it is told to reboot only once');
  await welcomes.begin(1, soon());
  assert.equal((await ask()).status, 202);
});

test('the command that is printed for such a machine works with its serial number', async t => {
  const { ask, said } = await workstation(t);
  await ask(NEW, [disk('disk/by-serial/S1', 'used')]);
  const keys = said.at(-1)!.split('kfs plan add ')[1]!;
  assert.throws(() => parseMachine(keys), /no disk with the serial number/);
  const { notes: _, ...machine } = parseMachine(keys.replace('NUMBER', 'S1'));
  assert.deepEqual(machine, {
    mac: NEW,
    disk: '/dev/disk/by-serial/S1',
    data: [],
    contents: 'erase',
  });
});

test('after its time nobody is welcome', async t => {
  const { ask, welcomes, plan } = await workstation(t, 0);
  await welcomes.begin(3, new Date(Date.now() - 1));
  assert.equal((await ask()).status, 200);
  assert.equal(plan().machines.length, 1);
});
