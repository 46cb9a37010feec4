/** What happens to a machine that was installed over the network, with the real engine. A file `fail-STEP` fails a step. */

import assert from 'node:assert/strict';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import type { Facts, Machine } from '../../../runner/machine/machine.ts';
import { type StepWords, testBook } from '../../../runner/run/testing/book.ts';
import { linesOf, sideMachine, stateDir } from '../../../runner/run/testing/runner-fixture.ts';
import { Armings } from '../../install/arming.ts';
import { machinesOf } from '../../install/machines.ts';
import { Requests } from '../../install/requests.ts';
import { testPlan } from '../../testing/plan.ts';
import { openFixture } from '../../testing/runner.ts';
import { forgetCaughtUp } from './absent.ts';
import { makeConfigs } from './configs.ts';
import { Newcomers } from './newcomers.ts';
import { Setbacks } from './setbacks.ts';
import { stuckMachines, waitingMachines } from './waiting.ts';

const PLAN = testPlan(['node'], ['node']);
const NOBODY = { unprepared: [], installed: [], behind: [] };
const logs = (id: string, words: StepWords = {}, more = ''): StepWords => ({
  on: 'all',
  text: `test ! -e "$LOG/fail-${id}"\necho ${id} $KFS_MACHINE >>"$LOG/log"\ntouch ${id}-$KFS_MACHINE\n${more}\n`.replaceAll(
    '$LOG',
    words.for ? '.' : '../../work',
  ),
  check: `test -e ${id}-$KFS_MACHINE\n`,
  ...words,
});
const book = (service = '') => ({
  ...testBook({
    a: {
      'step:config': logs('config', { on: 'workstation', for: 'all' }),
      'step:install': { on: 'all', handsMs: 60_000, check: 'true\n' },
    },
    b: {
      'step:service': logs('service', { on: 'first', turn: 'service' }, service),
      'step:disk': logs('disk', { destroys: 'the disk' }),
    },
    c: { 'step:list': logs('list', { on: 'first' }, ': $KFS_MACHINES') },
  }),
  hooks: { config: 'config' },
});

/** n1 has done the book, and n2 has received its config. */
async function installed(t: TestContext) {
  const paths = stateDir(t);
  const disks: Record<string, string> = { n1: 'first', n2: 'second' };
  const machines = (name: string): Machine | null => {
    if (name === 'workstation') return null;
    const machine = sideMachine(paths, name);
    const facts = machine.facts.bind(machine);
    return Object.assign(machine, { facts: async () => ({ ...(await facts()), machineId: disks[name]! }) });
  };
  const fixture = await openFixture(t, { manifest: book(), plan: testPlan(['node']), paths, machines });
  const { runner } = fixture;
  await runner.series({ what: [] }, { by: 'test', mode: 'run', destroy: ['n1'] });
  rmSync(join(paths.work, 'log'));
  runner.setPlan(PLAN);
  const armings = new Armings(paths.install);
  const arm = async () =>
    armings.take(await armings.arm(machinesOf(PLAN)[1]!, new Date(Date.now() + 600_000), true));
  await arm();
  const [off, said, erasable] = [new Set<string>(), [] as string[], [] as string[][]];
  const waiting = (plan = PLAN) => waitingMachines(paths, plan);
  /** Each look is that of another process. */
  const look = async (more = {}, signal?: AbortSignal) => {
    const newcomers = new Newcomers({
      paths,
      run: async (_runner, selection, _title, { destroy, signal: halt }) => {
        erasable.push(destroy);
        const either = AbortSignal.any([halt, signal ?? halt]);
        const results = await runner.series(selection, { by: 'test', mode: 'run', destroy, signal: either });
        return { results, stopped: signal?.aborted ?? false };
      },
      tell: line => void said.push(line),
      reach: name => ({
        facts: async () => (off.has(name) ? assert.fail(`${name} is off`) : ({} as Facts)),
        close: async () => {},
      }),
    });
    newcomers.begin(runner, await newcomers.due({ ...(await waiting()), ...more }));
    await newcomers.settled();
  };
  const fail = (step: string) => writeFileSync(join(paths.work, `fail-${step}`), '');
  const mend = (step: string) => {
    rmSync(join(paths.work, `fail-${step}`), { force: true });
    new Setbacks(paths.install).retryNow();
  };
  const stuck = () => stuckMachines(paths, PLAN);
  const log = () => linesOf(fixture, 'log');
  return { fixture, runner, paths, disks, off, said, erasable, arm, waiting, look, fail, mend, stuck, log };
}

test('a machine gets its steps, is then left alone, and gets them again with a new disk', async t => {
  const { paths, disks, said, arm, waiting, look, log } = await installed(t);
  const machines = [PLAN.machines[0]!, { ...PLAN.machines[1]!, mac: '52:54:00:00:00:99' }];
  assert.deepEqual(
    await waiting({ ...PLAN, machines }),
    NOBODY,
    'the next machine of that name may erase nothing',
  );
  await look();
  assert.deepEqual(
    [log(), said, await waiting()],
    [['config n2', 'disk n2', 'list n1'], ['n2 has joined the cluster'], NOBODY],
  );
  disks.n2 = 'blank';
  rmSync(join(paths.root, 'side', 'n2', 'disk-n2'));
  await arm();
  await look();
  assert.deepEqual(log().slice(3), ['disk n2']);
});

for (const [step, more] of [
  ['disk', {}],
  ['config', { unprepared: ['n2'], installed: [] }],
] as const)
  test(`a failure of the step ${step} is shown, and is tried again after a pause`, async t => {
    const { said, look, fail, mend, stuck, log } = await installed(t);
    fail(step);
    await look(more);
    await look(more);
    assert.equal(said.length, 1);
    assert.match(said[0]!, new RegExp(`^n2 couldn't .* next try is in 30 s.*\`${step}\` for n2: `, 's'));
    assert.partialDeepStrictEqual(await stuck(), [
      { machine: 'n2', kind: 'failed', cell: { step, subject: 'n2' } },
    ]);
    mend(step);
    await look(more);
    assert.deepEqual([log().includes(`${step} n2`), await stuck()], [true, []]);
  });

test('a machine that needs an outdated member is stuck, and no member restarts for it', async t => {
  const { runner, said, look, stuck, log } = await installed(t);
  runner.setManifest(book(': newer'));
  await look();
  assert.match(
    said[0]!,
    /Waiting won't change that.*`disk` for n2: it needs `service` on n1.*kfs run --stale/s,
  );
  assert.deepEqual([(await stuck())[0]?.kind, log()], ['stuck', ['config n2']]);
});

test('a stopped join stays stopped until the reader lets it go on', async t => {
  const { paths, look, mend, log, erasable } = await installed(t);
  await look({}, AbortSignal.abort());
  await look();
  assert.deepEqual([erasable.length, log()], [1, []]);
  assert.deepEqual(new Setbacks(paths.install).due(['n2'], Date.now() + 1e9), []);
  mend('');
  await look();
  assert.ok(log().includes('disk n2'));
});

test('pauses double up to ten minutes, and the time of the first failure stays', t => {
  const setbacks = new Setbacks(stateDir(t).install);
  const pauses = [0, 1, 2, 3, 4, 5].map(
    now => setbacks.add(['n2'], { kind: 'failed', reason: '' }, now) / 1000,
  );
  assert.deepEqual(
    [pauses, setbacks.of(['n2'])[0]?.since],
    [[30, 60, 120, 240, 480, 600], new Date(0).toISOString()],
  );
  assert.deepEqual(
    [-1e9, 1000, 601_000].map(now => setbacks.due(['n2'], now).length),
    [1, 0, 1],
  );
});

test('a machine that comes back under its former name gets a new config, although nothing is left to do', async t => {
  const { runner, log } = await installed(t);
  assert.deepEqual(
    [await makeConfigs(runner, ['n2']), await makeConfigs(runner, ['n2'])],
    [undefined, undefined],
  );
  assert.deepEqual(log(), ['config n2', 'config n2']);
});

/** n2 has joined while n1 was off, and n1 is back. */
async function joinedWithout(t: TestContext) {
  const at = await installed(t);
  at.off.add('n1');
  await at.look();
  await at.look();
  assert.deepEqual([at.log(), await at.waiting()], [['config n2', 'disk n2'], { ...NOBODY, behind: ['n1'] }]);
  at.off.clear();
  return at;
}

test('a machine that is off holds up no new one, and stays noted until it has caught up', async t => {
  const { said, erasable, waiting, look, fail, mend, log } = await joinedWithout(t);
  assert.deepEqual(said, [
    "n1 doesn't respond. It will learn of the new machines when it's back.",
    'n2 has joined the cluster',
  ]);
  assert.deepEqual(
    (await waiting({ ...PLAN, machines: PLAN.machines.slice(1) })).behind,
    [],
    'unless it leaves the plan',
  );
  fail('list');
  await look();
  assert.match(said.at(-1)!, /n1 couldn't catch up yet\. The next try is in 30 s/);
  mend('list');
  await look();
  assert.deepEqual(
    [said.at(-1), log().at(-1), erasable.at(-1), await waiting()],
    ['n1 has caught up', 'list n1', [], NOBODY],
  );
});

for (const how of ['the reader has run its steps', 'it was installed anew'])
  test(`a machine has nothing to catch up on if ${how}`, async t => {
    const { fixture, runner, erasable, waiting, look } = await joinedWithout(t);
    await (how.includes('reader') ? fixture.run('list', 'n1') : runner.forget(['n1']));
    await look();
    assert.deepEqual([erasable.length, await waiting()], [1, NOBODY]);
  });

test("a run of the reader's own takes its steps off the list, and a run of another book doesn't", async t => {
  const { fixture, runner, paths, waiting } = await joinedWithout(t);
  for (const manifest of [testBook({ a: { 'show:other': {} } }), book()]) {
    runner.setManifest(manifest);
    await forgetCaughtUp(runner, paths);
  }
  assert.deepEqual((await waiting()).behind, ['n1']);
  await fixture.run('list', 'n1');
  await forgetCaughtUp(runner, paths);
  assert.deepEqual(await waiting(), NOBODY);
});

test('the steps end when a second computer asks for the config, until the machine is installed again', async t => {
  const { runner, paths, look, log, stuck, said } = await installed(t);
  const request = (minute: number, outcome: string) =>
    new Requests(paths.install).record({
      ...{ at: new Date(minute * 60_000).toISOString(), from: '10.0.0.12' },
      ...{ macs: [], machine: 'n2', outcome },
    });
  await request(1, 'handed out');
  const unsubscribe = runner.subscribe((event, cell) =>
    event.type === 'run.started' && cell?.step === 'config'
      ? request(2, 'n2 has already received its config')
      : undefined,
  );
  await look();
  unsubscribe();
  assert.deepEqual(log(), ['config n2']);
  assert.match((await stuck())[0]!.reason, /another computer may have n2's host key/);
  new Setbacks(paths.install).retryNow();
  await look();
  assert.deepEqual(log(), ['config n2'], 'another try changes nothing');
  await request(3, 'handed out');
  new Setbacks(paths.install).retryNow();
  await look();
  assert.equal(said.at(-1), 'n2 has joined the cluster');
});
