import assert from 'node:assert/strict';
import { test } from 'node:test';
import { localMachine } from '../machine/local.ts';
import type { Machine } from '../machine/machine.ts';
import { MAKE, testBook } from './testing/book.ts';
import { testPlan } from './testing/plan.ts';
import { openFixture, openSteps, outputOf, type RunnerFixture, withFacts } from './testing/runner-fixture.ts';

test('variables of the plan are exported, and their values are kept with the run', async t => {
  const words = { 'show:env': { on: 'all', text: 'echo "$KFS_MACHINE $KFS_ADDRESS $KFS_DOMAIN"\n' } };
  const fixture = await openSteps(t, words, { plan: testPlan(['etcd'], ['node']) });
  const { run } = await fixture.run('env', 'n2');
  assert.equal(outputOf(fixture, run), 'n2 10.0.0.12 test.example\r\n');
  const { inputs } = await fixture.event('run.started');
  assert.deepEqual(inputs, { KFS_MACHINE: 'n2', KFS_ADDRESS: '10.0.0.12', KFS_DOMAIN: 'test.example' });
  assert.equal(fixture.runner.environment('env', 'n1').KFS_ADDRESS, '10.0.0.11');
});

test('what another plan would make stale can be asked before it is there', async t => {
  const plan = testPlan(['etcd'], ['node']);
  const words = { 'step:env': { on: 'all', text: 'echo $KFS_DOMAIN >made\n', check: 'test -e made\n' } };
  const fixture = await openSteps(t, words, { plan });
  await fixture.run('env', 'n1');
  const other = { ...plan, domain: 'other.example' };
  assert.deepEqual(
    fixture.runner.staleUnder(other).map(({ subject }) => subject),
    ['n1'],
  );
  assert.equal(fixture.status('env', 'n1'), 'done');
  fixture.runner.setPlan(other);
  assert.equal(fixture.status('env', 'n1'), 'stale');
});

test('a second step on a busy machine is refused with the name of the first', async t => {
  const manifest = testBook({
    a: { 'show:slow': { text: 'echo begun\nsleep 30\n' } },
    b: { 'show:other': {} },
  });
  const fixture = await openFixture(t, { manifest });
  const running = fixture.run('slow');
  const { run } = await fixture.event('run.output');
  const refused = await fixture.run('other');
  assert.deepEqual([refused.outcome, refused.code], ['refused', 'machine-locked']);
  assert.match(refused.reason, /`slow`/);
  assert.match((await fixture.run('slow')).reason, /running/);
  await fixture.runner.stop(run, true);
  await running;
  assert.equal((await fixture.run('other')).outcome, 'done');
});

test('a machine on which another runner works is refused, and who that is is said', async t => {
  const fixture = await openSteps(t, { 'show:it': {} });
  const other = localMachine('workstation', { spool: fixture.paths.jobs, workdir: fixture.paths.work });
  const lock = await other.lock('someone else');
  const refused = await fixture.run('it');
  assert.deepEqual([refused.outcome, refused.code], ['refused', 'machine-locked']);
  assert.match(refused.reason, /someone else/);
  await lock.release();
  await other.close();
  assert.equal((await fixture.run('it')).outcome, 'done');
});

test('what a step of the workstation has written on its machine is flushed there before it is checked', async t => {
  const step = {
    on: 'workstation',
    for: 'all',
    text: 'touch made # by $KFS_SSH_CONFIG\n',
    check: 'test -e made\n',
  };
  const flushed: string[] = [];
  const capture = async (script: string) => {
    flushed.push(`${script} after ${fixture.all('run.checked').length} checks`);
    return { status: 0, output: '', timedOut: false };
  };
  const adapt = (machine: Machine) => Object.assign(machine, { capture });
  const fixture: RunnerFixture = await openSteps(
    t,
    { 'step:key': step },
    { plan: testPlan(['etcd']), adapt },
  );
  assert.equal((await fixture.run('key', 'n1', { mode: 'force' })).outcome, 'done');
  assert.deepEqual(flushed, ['sync --file-system / after 0 checks']);
});

test('a step that reboots waits for another boot id before its check', async t => {
  const text = 'echo going down\nkill -TERM $$\n';
  let asked = 0;
  const adapt = (n1: Machine) => withFacts(n1, () => (asked++ > 2 ? { bootId: 'the-next-boot' } : {}));
  const words = { 'step:reboot': { on: 'first', text, check: 'true\n', reboots: true } };
  const fixture = await openSteps(t, words, { plan: testPlan(['etcd']), adapt });
  const result = await fixture.run('reboot', 'n1', { mode: 'force' });
  assert.equal(result.outcome, 'done', result.reason);
  const rebooting = fixture.all('run.rebooting');
  assert.equal(rebooting.length, 2);
  assert.equal(rebooting[1]?.to, 'the-next-boot');
  assert.ok(asked > 2);
});

test('a machine that does not come back in time is said to have timed out', async t => {
  const words = {
    'step:reboot': { on: 'first', text: 'true\n', check: 'true\n', reboots: true, timeoutMs: 1500 },
  };
  const fixture = await openSteps(t, words, { plan: testPlan(['etcd']) });
  const result = await fixture.run('reboot', 'n1', { mode: 'force' });
  assert.deepEqual([result.outcome, result.reason], ['timeout', "n1 didn't come back within 1.5 s"]);
});

test('a machine with another machine-id starts over, and the others do not', async t => {
  let id = 'first';
  const adapt = (one: Machine) => withFacts(one, () => (one.name === 'n1' ? { machineId: id } : {}));
  const plan = testPlan(['etcd'], ['node']);
  const fixture = await openSteps(t, { 'step:make': { ...MAKE, on: 'all' } }, { plan, adapt });
  await fixture.run('make', 'n1');
  await fixture.run('make', 'n2');
  id = 'second';
  await fixture.run('make', 'n1', { mode: 'check' });
  assert.equal(fixture.status('make', 'n2'), 'done');
  assert.equal(fixture.all('machine.seen').filter(({ machine }) => machine === 'n1').length, 2);
  const starts = fixture.all('run.started').flatMap(event => (event.subject === 'n1' ? event.identity : []));
  assert.deepEqual(starts, ['first', 'second']);
});

test('a step for a person waits, is done when he says so, and the check decides', async t => {
  const fixture = await openSteps(t, {
    'step:plug': { handsMs: 60_000, text: '# plug it in\n', check: 'test -e plugged\n' },
  });
  const running = fixture.run('plug');
  const { run } = await fixture.event('run.hands');
  assert.equal(fixture.status('plug'), 'hands');
  fixture.touch('plugged');
  fixture.runner.handsDone(run);
  assert.equal((await running).outcome, 'done');
  const done = await fixture.event('run.hands', ({ state }) => state === 'done');
  assert.equal(done.by, 'reader');
  assert.throws(() => fixture.runner.handsDone(run), { code: 'refused' });
});

test('a person who says done too early is contradicted by the check', async t => {
  const fixture = await openSteps(t, {
    'step:plug': { handsMs: 60_000, check: 'test -e plugged\n', settleMs: 200 },
  });
  const running = fixture.run('plug');
  fixture.runner.handsDone((await fixture.event('run.hands')).run);
  assert.equal((await running).outcome, 'check-failed');
});

test('a power driver does what a person would, and is named in the record', async t => {
  let meanwhile: string | undefined;
  const perform = async (): Promise<void> => {
    meanwhile = fixture.runner.cell('power', 'n1')?.status;
    fixture.touch('on', 'n1');
  };
  const power = () => ({ name: 'lab', perform });
  const words = { 'step:power': { on: 'first', handsMs: 1, check: 'test -e on\n' } };
  const fixture = await openSteps(t, words, { plan: testPlan(['etcd']), power });
  assert.equal((await fixture.run('power', 'n1')).outcome, 'done');
  assert.equal((await fixture.event('run.hands', ({ state }) => state === 'done')).by, 'lab');
  assert.equal(meanwhile, 'running');
});

test('a power driver that cannot is a failure with its reason', async t => {
  const power = () => ({ name: 'lab', perform: () => Promise.reject(new Error('no such socket')) });
  const words = { 'step:power': { on: 'first', handsMs: 1, check: 'false\n' } };
  const fixture = await openSteps(t, words, { plan: testPlan(['etcd']), power });
  assert.match((await fixture.run('power', 'n1')).reason, /lab.*no such socket/);
});
