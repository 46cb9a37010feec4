/** What happens to a machine that was installed over the network; the steps themselves are played here. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { Armings, type InstallMachine } from '../../install/arming.ts';
import { folderOf } from '../../install/folder.ts';
import type { Facts } from '../../machine/machine.ts';
import type { Runner } from '../../run/runner.ts';
import type { CellRef } from '../../run/subjects.ts';
import { testPlan } from '../../run/testing/book.ts';
import { MemoryRunner, memoryManifest, memoryStep } from '../../server/testing/memory-runner.ts';
import { statePaths } from '../../state.ts';
import { forgetCaughtUp } from './absent.ts';
import { Newcomers } from './newcomers.ts';
import { waitingMachines } from './waiting.ts';

const MACHINE: InstallMachine = {
  ...{ name: 'n2', mac: '52:54:00:00:00:02', address: '10.0.0.12' },
  ...{ disk: '/dev/vda', erase: false, time: [] },
};
const PLAN = testPlan(['node'], ['node']);

/** A machine that has received its config; `rounds`: what is left to do at each look. */
async function installed(t: TestContext, rounds: CellRef[][], outcomes: boolean[]) {
  const root = mkdtempSync(join(tmpdir(), 'kfs-join-'));
  t.after(() => rmSync(root, { recursive: true, force: true }));
  const armings = new Armings(folderOf(join(root, 'os')));
  await armings.take(await armings.arm(MACHINE, new Date(Date.now() + 60_000), true));
  const runner = new MemoryRunner(memoryManifest([memoryStep('first')]));
  runner.setPlan(PLAN);
  const off = new Set<string>();
  const round = () => (rounds.length > 1 ? rounds.shift()! : rounds[0]!);
  runner.joining =
    () =>
    (absent = []) =>
      round().filter(({ subject }) => !absent.includes(subject));
  const ran: [CellRef[] | undefined, string[]][] = [];
  const said: string[] = [];
  const restarted = () =>
    new Newcomers({
      paths: statePaths(root),
      run: async (_runner, { cells = [] }, _title, destroy) => {
        ran.push([cells, destroy]);
        const good = outcomes.shift() ?? true;
        for (const ref of cells) runner.put({ ...ref, status: good ? 'done' : 'failed', reason: '' });
        return good;
      },
      tell: line => void said.push(line),
      reach: name => ({
        facts: async () => (off.has(name) ? assert.fail(`${name} is off`) : ({} as Facts)),
        close: async () => {},
      }),
    });
  const waiting = (plan = PLAN) => waitingMachines(join(root, 'os'), plan);
  return { newcomers: restarted(), restarted, runner, ran, said, waiting, off, root };
}

const cell = (step: string): CellRef => ({ step, subject: 'n2' });

test('a machine gets its steps, and those that they have made stale, and is then left alone', async t => {
  const [first, second] = [[cell('first')], [cell('second')]];
  const { newcomers, runner, ran, said, waiting } = await installed(t, [first, first, second, []], []);
  const found = await waiting();
  assert.deepEqual(found, { unprepared: [], installed: ['n2'], behind: [] });
  newcomers.begin(runner, found);
  assert.ok(newcomers.busy);
  await newcomers.settled();
  assert.deepEqual(ran, [
    [first, ['n2']],
    [second, ['n2']],
  ]);
  assert.deepEqual(said, ['n2 has joined the cluster']);
  assert.deepEqual(await waiting(), { unprepared: [], installed: [], behind: [] });
});

test('a machine that was there before is looked at, so that the runner notices its new disk', async t => {
  const { newcomers, runner, waiting } = await installed(t, [[]], []);
  runner.setManifest(
    memoryManifest([{ ...memoryStep('installation'), handsMs: 60_000 }, memoryStep('first')]),
  );
  for (const step of ['installation', 'first']) runner.put({ ...cell(step), status: 'done', reason: '' });
  const looked: unknown[] = [];
  runner.series = async (...[{ cells }, { mode }]: Parameters<Runner['series']>) => {
    looked.push([mode, cells]);
    return [];
  };
  newcomers.begin(runner, await waiting());
  await newcomers.settled();
  assert.deepEqual(looked, [['check', [cell('installation')]]]);
});

test('after a failure the machine is tried again, but not at once', async t => {
  const { newcomers, runner, said, waiting } = await installed(t, [[cell('first')]], [false]);
  newcomers.begin(runner, await waiting());
  await newcomers.settled();
  assert.match(said[0]!, /n2 couldn't join yet\. The next try is in 30 s/);
  assert.deepEqual((await waiting()).installed, ['n2']);
  assert.deepEqual((await newcomers.due(await waiting())).installed, []);
});

test('what was stale before is named when a machine could not join', async t => {
  const { newcomers, runner, said, waiting } = await installed(t, [[cell('first')]], [false]);
  runner.setManifest(memoryManifest([memoryStep('before'), memoryStep('first')]));
  runner.put({ step: 'before', subject: 'n1', status: 'stale', reason: '' });
  runner.put({ ...cell('first'), status: 'stale', reason: '' });
  newcomers.begin(runner, await waiting());
  await newcomers.settled();
  assert.match(said[1]!, /1 finished step is stale.*kfs run --stale/);
});

test("the permission to erase data disks doesn't pass to the next machine with the same name", async t => {
  const { waiting } = await installed(t, [[]], []);
  const machines = [PLAN.machines[0]!, { ...PLAN.machines[1]!, mac: '52:54:00:00:00:99' }];
  assert.deepEqual((await waiting()).installed, ['n2']);
  assert.deepEqual((await waiting({ ...PLAN, machines })).installed, []);
});

const LIST = { step: 'list', subject: 'n1' };

/** n2 has joined while n1 was off. `outcomes`: of the runs after that. */
async function joinedWithout(t: TestContext, outcomes: boolean[] = []) {
  const both = [LIST, cell('first')];
  const at = await installed(t, [both, both, [LIST]], [true, ...outcomes]);
  at.runner.setManifest(memoryManifest([memoryStep('list'), memoryStep('first')]));
  at.runner.put({ ...LIST, status: 'stale', reason: '' });
  at.off.add('n1');
  const look = async (newcomers = at.restarted()) => {
    newcomers.begin(at.runner, await newcomers.due(await at.waiting()));
    await newcomers.settled();
  };
  await look();
  return { ...at, look };
}

test('a machine that is off holds up no new one, and catches up when it is back, also with another runner', async t => {
  const { ran, said, waiting, off, look } = await joinedWithout(t);
  await look();
  assert.deepEqual(ran, [[[cell('first')], ['n2']]]);
  assert.deepEqual(await waiting(), { unprepared: [], installed: [], behind: ['n1'] });
  off.clear();
  await look();
  assert.deepEqual(ran.slice(1), [[[LIST], []]], 'nothing may be erased there');
  assert.deepEqual(said, [
    "n1 doesn't answer. It will learn of the new machines when it's back.",
    'n2 has joined the cluster',
    'n1 has caught up',
  ]);
  assert.deepEqual((await waiting()).behind, []);
});

test('what a machine has missed stays noted until it has run', async t => {
  const { ran, said, waiting, off, look } = await joinedWithout(t, [false]);
  off.clear();
  await look();
  assert.match(said.at(-1)!, /n1 couldn't catch up yet\. The next try is in 30 s/);
  assert.deepEqual((await waiting()).behind, ['n1']);
  await look();
  assert.deepEqual([ran.length, (await waiting()).behind], [3, []]);
});

for (const [status, how] of [
  ['done', 'the reader has run its steps'],
  ['todo', 'it was installed anew'],
] as const)
  test(`a machine has nothing to catch up on if ${how}`, async t => {
    const { runner, ran, waiting, off, look } = await joinedWithout(t);
    runner.put({ ...LIST, status, reason: '' });
    off.clear();
    await look();
    assert.deepEqual([ran.length, (await waiting()).behind], [1, []]);
  });

test("a run of the reader's own takes the steps that it has done off the list", async t => {
  const { runner, waiting, root } = await joinedWithout(t);
  await forgetCaughtUp(runner, statePaths(root));
  assert.deepEqual((await waiting()).behind, ['n1']);
  runner.put({ ...LIST, status: 'done', reason: '' });
  await forgetCaughtUp(runner, statePaths(root));
  assert.deepEqual((await waiting()).behind, []);
});

test('a run of another book leaves the list as it is', async t => {
  const { waiting, root } = await joinedWithout(t);
  await forgetCaughtUp(new MemoryRunner(memoryManifest([memoryStep('other')])), statePaths(root));
  assert.deepEqual((await waiting()).behind, ['n1']);
});

test('nobody waits for a machine that has left the plan', async t => {
  const { waiting } = await joinedWithout(t);
  assert.deepEqual((await waiting({ ...PLAN, machines: PLAN.machines.slice(1) })).behind, []);
});
