/** What a machine that is off, slow or failing keeps from happening, and what not. Processes are real, and so is ssh. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { sshMachine } from '../../machine/ssh.ts';
import type { StatePaths } from '../../state.ts';
import { CHECK, testBook, type Words } from '../testing/book.ts';
import { testPlan } from '../testing/plan.ts';
import { openFixture, openSteps, saidWhere, sideMachine, stateDir } from '../testing/runner-fixture.ts';

/** An address that never says a word, as ssh sees a machine that is stuck while it starts; or that hangs up at once. */
async function silentMachine(t: TestContext, paths: StatePaths, name: string, hangsUp = false) {
  const sockets = new Set<Socket>();
  const server = createServer(socket => {
    sockets.add(socket.on('error', () => {}));
    if (hangsUp) socket.destroy();
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.after(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });
  const configFile = join(paths.root, 'silent.config');
  const { port } = server.address() as AddressInfo;
  writeFileSync(configFile, `Host ${name}\n  HostName 127.0.0.1\n  Port ${port}\n`);
  return { machine: sshMachine({ name, configFile }), asked: () => sockets.size };
}

test('a step on the workstation for a machine does not ask the machine, unless it has a way to it', async t => {
  const paths = stateDir(t);
  const { machine, asked } = await silentMachine(t, paths, 'n1');
  const machines = (name: string) => (name === 'n1' ? machine : null);
  const words = {
    'step:certificate': { text: 'touch "$KFS_MACHINE"\n', check: 'test -e "$KFS_MACHINE"\n', for: 'all' },
  };
  const fixture = await openSteps(t, words, { paths, plan: testPlan(['etcd']), machines });
  assert.equal((await fixture.run('certificate', 'n1')).outcome, 'done');
  assert.equal(asked(), 0);
});

test('where one machine fails, the others go on, and the workstation too', async t => {
  const bad = { on: 'all', text: 'test "$KFS_MACHINE" != n2\n', check: 'test "$KFS_MACHINE" != n2\n' };
  const words: Words = { 'event:install': bad, 'step:join': { ...CHECK, on: 'all' }, 'step:token': CHECK };
  const manifest = testBook({ a: words });
  const fixture = await openFixture(t, { manifest, plan: testPlan(['etcd'], ['etcd'], ['etcd']) });
  assert.deepEqual(saidWhere(await fixture.series()).sort(), [
    'install n1 done',
    'install n2 failed',
    'install n3 done',
    'join n1 proven',
    'join n3 proven',
    'token workstation proven',
  ]);
  const alone = await openFixture(t, { manifest, plan: testPlan(['etcd']) });
  assert.equal((await alone.series()).length, 3);
});

const WIPE = { on: 'all', handsMs: 60_000, destroys: 'the disk', text: '# power-on: it\n' };

test('a machine that was installed and does not answer is not offered to be erased', async t => {
  const paths = stateDir(t);
  const { machine } = await silentMachine(t, paths, 'n1', true);
  let away = false;
  let blank = false;
  let wiped = 0;
  const words = { 'step:install': { ...WIPE, check: 'true\n' } };
  const fixture = await openSteps(t, words, {
    paths,
    plan: testPlan(['etcd']),
    machines: name => (name === 'workstation' ? null : away ? machine : sideMachine(paths, name)),
    power: () => ({
      name: 'robot',
      perform: async () => void wiped++,
      isBlank: async () => blank,
    }),
  });
  assert.deepEqual(saidWhere(await fixture.series({}, { destroy: ['n1'] })), ['install n1 proven']);
  away = true;
  const off = await fixture.reopen();
  for (const leave of [undefined, ['n1']]) {
    const [result] = await off.series({}, { destroy: leave });
    assert.equal(result?.code, 'machine-unreachable');
    assert.match(
      result.reason,
      /^n1 doesn't respond, so the runner can't check .*the disk.*--force --destroy n1/,
    );
  }
  assert.equal(wiped, 0);
  blank = true;
  const [asked] = await off.series();
  assert.equal(asked?.code, 'confirmation-missing', 'a new disk may be installed');
});

test('a check that fails later is no reason to destroy what was made; who asks for it by force gets it', async t => {
  const paths = stateDir(t);
  const unit = join(paths.root, 'unit');
  const wipe = { on: 'all', destroys: 'the disk', text: `touch ${unit} ${unit}.wiped\n` };
  const words = { 'step:format': { ...wipe, check: `test -e ${unit}\n` } };
  const fixture = await openSteps(t, words, { paths, plan: testPlan(['etcd']) });
  writeFileSync(unit, '');
  assert.deepEqual(saidWhere(await fixture.series({}, { destroy: ['n1'] })), ['format n1 proven']);
  rmSync(unit);
  const [result] = await fixture.series({ what: ['part/a'] }, { destroy: ['n1'] });
  assert.match(
    result?.reason ?? '',
    /^the step is done, but its check fails now .* doesn't destroy the disk for that/,
  );
  assert.ok(!existsSync(`${unit}.wiped`));
  const forced = await fixture.run('format', 'n1', { mode: 'force', confirm: 'n1' });
  assert.equal(forced.outcome, 'done');
});
