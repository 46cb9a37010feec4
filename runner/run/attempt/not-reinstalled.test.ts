import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { KfsError } from '../../../base/errors.ts';
import type { Machine } from '../../machine/machine.ts';
import { testPlan } from '../testing/plan.ts';
import { openSteps, type RunnerFixture, withFacts } from '../testing/runner-fixture.ts';

const INSTALL = { on: 'all', handsMs: 60_000, text: '# install: plug the stick in\n', check: 'true\n' };

/** What a test makes of the machine n1. */
interface Disk {
  /** Its machine-id. */
  id: string;
  /** What systemd takes it for; undefined when it does not answer that. */
  virtual: string | undefined;
}

/** A machine on which all checks hold, with the identity that the test gives it. */
function machineOf(machine: Machine, disk: Disk): Machine {
  const capture = machine.capture.bind(machine);
  return Object.assign(
    withFacts(machine, () => ({ machineId: disk.id })),
    {
      capture: async (...asked: Parameters<Machine['capture']>) => {
        if (!asked[0].startsWith('systemd-detect-virt')) return capture(...asked);
        if (disk.virtual === undefined) throw new KfsError('machine-unreachable', 'n1 cannot be reached');
        return { status: disk.virtual === 'none' ? 1 : 0, output: `${disk.virtual}\n`, timedOut: false };
      },
    },
  );
}

async function openInstallation(t: TestContext, words: Partial<typeof INSTALL> = {}) {
  const disk: Disk = { id: 'old', virtual: 'none' };
  const options = { plan: testPlan(['etcd']), adapt: (machine: Machine) => machineOf(machine, disk) };
  const fixture = await openSteps(t, { 'step:install': { ...INSTALL, ...words } }, options);
  return { fixture, disk };
}

/** Asks for the installation, and resolves when the runner waits for a person. */
async function ask(fixture: RunnerFixture) {
  fixture.events.length = 0;
  const running = fixture.run('install', 'n1', { mode: 'force' });
  return { running, run: (await fixture.event('run.hands')).run };
}

/** Does by hand what `work` does meanwhile, and says that the installation is done. */
async function install(fixture: RunnerFixture, work: () => unknown = () => {}) {
  const { running, run } = await ask(fixture);
  work();
  fixture.runner.handsDone(run);
  return running;
}

test('a machine that was to be installed anew and has started past the stick is not taken for new', async t => {
  const { fixture } = await openInstallation(t);
  assert.equal((await install(fixture)).outcome, 'done');
  for (const time of ['once', 'twice']) {
    const { outcome, reason } = await install(fixture);
    assert.equal(outcome, 'check-failed', time);
    assert.match(
      reason,
      /^n1 wasn't installed again, because it started from its disk and not from the stick \(/,
    );
  }
  assert.equal(fixture.status('install', 'n1'), 'failed');
});

test('a first installation and a second one are done', async t => {
  const { fixture, disk } = await openInstallation(t);
  disk.id = 'first';
  assert.equal((await install(fixture)).outcome, 'done', 'never seen before');
  const second = await install(fixture, () => {
    disk.id = 'second';
  });
  assert.equal(second.outcome, 'done', second.reason);
});

for (const [title, id, outcome] of [
  ['an installation during which the runner was killed is done', 'new', 'done'],
  ['the machine that it was is known as that when the runner was killed meanwhile', 'old', 'check-failed'],
] as const)
  test(title, async t => {
    const { fixture, disk } = await openInstallation(t);
    await install(fixture);
    const { running, run } = await ask(fixture);
    disk.id = id;
    const next = await fixture.reopen();
    await running;
    await next.runner.resume();
    next.runner.handsDone(run);
    assert.partialDeepStrictEqual(await next.event('run.finished'), { run, outcome });
  });

test('a machine that was installed before anybody asked for it is done, although a re-check has seen it', async t => {
  const { fixture, disk } = await openInstallation(t);
  await install(fixture);
  disk.id = 'new';
  assert.equal((await fixture.run('install', 'n1', { mode: 'check' })).outcome, 'proven');
  const result = await install(fixture);
  assert.equal(result.outcome, 'done', result.reason);
});

test('a machine that was not ready in time is done when it is asked again', async t => {
  const { fixture, disk } = await openInstallation(t, { check: 'test -e ready\n' });
  const late = await install(fixture);
  assert.equal(late.outcome, 'check-failed');
  disk.id = 'old';
  fixture.rewrite({ 'step:install': INSTALL });
  const result = await install(fixture);
  assert.equal(result.outcome, 'done', result.reason);
});

test('where it cannot be known whether a machine is new, nothing is said', async t => {
  for (const [why, change] of Object.entries({
    'a virtual machine that gives its own identity': { virtual: 'kvm' },
    'a machine that has gone': { virtual: undefined },
    'a machine without a machine-id': { id: '' },
  })) {
    const { fixture, disk } = await openInstallation(t);
    Object.assign(disk, change);
    await install(fixture);
    const result = await install(fixture);
    assert.equal(result.outcome, 'done', `${why}: ${result.reason}`);
  }
});

test('another work of the hands leaves a machine what it was', async t => {
  const { fixture } = await openInstallation(t, { text: '# cut: pull the plug\n' });
  await install(fixture);
  const result = await install(fixture);
  assert.equal(result.outcome, 'done', result.reason);
});
