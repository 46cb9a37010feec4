/** The state goes to the cluster and comes back, with real keys, journals, and archives. */
import assert from 'node:assert/strict';
import {
  appendFileSync,
  cpSync,
  existsSync,
  globSync,
  lstatSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { replaceFile } from '../../../base/replace-file.ts';
import { assertNone } from '../../../base/testing/assert-none.ts';
import type { JournalEvent } from '../../../runner/events.ts';
import { handedOverSince } from '../../../runner/journal/handover.ts';
import { openJournal } from '../../../runner/journal/journal.ts';
import { readJournal } from '../../../runner/journal/read-journal.ts';
import type { StatePaths } from '../../../runner/state.ts';
import { emptyState, picture } from '../../pki/testing/lab.ts';
import { PLAN } from '../../testing/plan.ts';
import { SHARED } from './bundles.ts';
import { Remote } from './remote.ts';
import { workstationAndCluster } from './testing/cluster.ts';
import { handOver, takeBack, takeBackWithoutCluster } from './transfer.ts';

const noBundles = async () => [];
const away = (paths: StatePaths) => handOver(paths, () => {}, noBundles);
async function back(paths: StatePaths): Promise<string> {
  const lines: string[] = [];
  await takeBack(paths, line => lines.push(line));
  return lines.join('\n');
}

const has = ({ root }: StatePaths, name: string) => existsSync(join(root, name));
const read = ({ root }: StatePaths, name: string) => readFileSync(join(root, name), 'utf8');
const archived = (paths: StatePaths, name: string) =>
  globSync(`before-back/*/${name}`, { cwd: paths.root }).map(file => read(paths, file));
const put = ({ root }: StatePaths, name: string, text: string) => replaceFile(join(root, name), text);

const eventFor = (step: string) => ({ type: 'cell.accepted', at: 1, step, subject: 'n1' }) as JournalEvent;
function record(paths: StatePaths, step: string): void {
  const journal = openJournal(paths);
  journal.append(eventFor(step));
  journal.close();
}
function assertProgress(paths: StatePaths, steps: string[]): void {
  const journal = readJournal(paths);
  const events = [...journal.events()].map(({ event }) => event);
  journal.close();
  assert.deepEqual(events, steps.map(eventFor));
}

const TOKEN = 'pki/machines/n4/node/bootstrap-token';
const ARMED = 'os/install/armed/n4.json';
const GROWN = `${PLAN}# n4 has joined\n`;

test("the cluster's work comes back, what it replaces is kept, and no secret stays there", async t => {
  const { here, there, log } = workstationAndCluster(t);
  record(here, here.pki);
  put(here, ARMED, '{}');
  put(here, 'bin/kubectl', `ssh -F ${here.sshConfig}`);
  const privateFiles = [
    'pki/root/ca.key.old',
    'pki/backup/key.pem',
    'os/network/initrd',
    'journal/transcripts/1.raw',
  ];
  for (const name of privateFiles) put(here, name, 'stays here');
  await away(here);
  assert.throws(() => openJournal(here), { code: 'state-busy' });
  assertNone(['pki/root/ca.key', ...privateFiles], name => has(there, name));
  assert.equal(read(there, 'pki/root/ca.crt'), read(here, 'pki/root/ca.crt'));
  assert.equal(read(there, 'bin/kubectl'), `ssh -F ${SHARED}/ssh/config`);
  assert.match(log(), /try-restart api-address.target/);

  // The journal stays open, so its last event is only in the write-ahead log, as after a kill.
  const journal = openJournal(there);
  t.after(() => journal.close());
  journal.append(eventFor(`${SHARED}/pki`));
  for (const name of ['journal/transcripts/2.raw', 'os/n4.yaml', 'os/network/initrd', 'work/key'])
    put(there, name, SHARED);
  put(there, TOKEN, 'new');
  put(there, 'cluster.yaml', GROWN);
  renameSync(join(there.install, 'armed'), join(there.install, 'handed'));
  await back(here);
  record(here, 'later');
  assertProgress(here, [here.pki, `${SHARED}/pki`, 'later']);
  assert.deepEqual(
    ['journal/transcripts/2.raw', 'os/n4.yaml', TOKEN, 'cluster.yaml'].map(name => read(here, name)),
    [SHARED, here.root, 'new', GROWN],
  );
  for (const name of privateFiles) assert.equal(read(here, name), 'stays here');
  assert.deepEqual([has(here, ARMED), has(here, 'os/install/handed/n4.json')], [false, true]);
  assert.deepEqual(archived(here, 'workstation/cluster.yaml'), [PLAN]);
  assert.deepEqual(readdirSync(there.root), []);
  await assert.rejects(back(here), /nothing to take back/);
});

test('changes made here meanwhile are kept, also behind a link and in a plan that lies elsewhere', async t => {
  const { here, there } = workstationAndCluster(t);
  const vault = emptyState();
  renameSync(here.pki, vault.pki);
  symlinkSync(vault.pki, here.pki);
  renameSync(here.plan, vault.plan);
  here.plan = vault.plan;
  await away(here);
  const [stolen, renewed] = [read(there, 'pki/people/admin.key'), read(here, 'pki/etcd/ca.crt')];
  rmSync(join(here.pki, 'people/admin.key'));
  put(here, 'pki/people/admin.crt', renewed);
  put(here, 'ssh/known_hosts', 'n1 changed\n');
  appendFileSync(there.knownHosts, 'n4 new\n');
  appendFileSync(here.plan, '# mine\n');
  put(there, 'cluster.yaml', GROWN);
  assert.match(await back(here), /stay so: pki\/people\/admin.crt, pki\/people\/admin.key\./);
  assert.deepEqual([has(here, 'pki/people/admin.key'), read(here, 'pki/people/admin.crt')], [false, renewed]);
  assert.deepEqual(archived(here, 'cluster/pki/people/admin.key'), [stolen]);
  assert.equal(read(here, 'ssh/known_hosts'), 'n1 changed\nn4 new\n');
  assert.deepEqual(
    [read(vault, 'cluster.yaml'), read(vault, 'cluster.yaml.mine')],
    [GROWN, `${PLAN}# mine\n`],
  );
  assert.ok(lstatSync(here.pki).isSymbolicLink());
});

test('a damaged copy replaces nothing', async t => {
  const { here, there } = workstationAndCluster(t);
  record(here, 'one');
  await away(here);
  const keys = picture(here.pki);
  for (const [name, length] of [
    ['pki/etcd/ca.key', 0],
    ['ssh/id_ed25519', 100],
    ['cluster.taken', 0],
    ['journal/journal.sqlite', 0],
    ['journal/journal.sqlite', 5000],
  ] as const) {
    const file = join(there.root, name);
    const whole = readFileSync(file);
    truncateSync(file, length);
    await assert.rejects(back(here), { code: 'state-broken', next: /--without-cluster/ }, name);
    writeFileSync(file, whole);
  }
  assert.deepEqual(picture(here.pki), keys);
  assertProgress(here, ['one']);
});

test("with the cluster down, work goes on here, and the cluster's copy is collected later", async t => {
  const { here, there, ssh } = workstationAndCluster(t);
  put(here, ARMED, '{}');
  put(here, 'os/install/handed/n5.json', '{"joins":true}');
  await away(here);
  put(there, TOKEN, 'new');
  record(there, 'joined');
  ssh({ before: 'exit 255' });
  await assert.rejects(back(here), { code: 'machine-unreachable', next: /--without-cluster/ });
  await takeBackWithoutCluster(here, () => {});
  record(here, 'repair');
  assert.deepEqual(readdirSync(here.install), []);
  ssh();
  await back(here);
  assertProgress(here, ['repair']);
  assert.deepEqual(archived(here, `cluster/${TOKEN}`), ['new']);
  assert.deepEqual(readdirSync(there.root), []);
});

test('wherever the connection breaks, only one side may write, and `back` recovers', async t => {
  const { here, there, ssh } = workstationAndCluster(t);
  rmSync(join(here.pki, 'machines'), { recursive: true });
  const steps: string[] = [];
  for (const [command, when, words] of [
    [away, 'after', 'tar --extract'],
    [away, 'before', 'mv cluster.taken'],
    [away, 'after', 'mv cluster.taken'],
    [back, 'before', 'try-restart'],
    [back, 'after', 'tar --create'],
    [back, 'before', 'rm -rf'],
  ] as const) {
    if (command === back) await away(here);
    record(command === back ? there : here, words);
    steps.push(words);
    ssh({ [when]: `[[ $script != *'${words}'* ]] || exit 255` });
    await assert.rejects(command(here), { code: 'machine-unreachable' }, words);
    assert.ok(handedOverSince(here.journal) || !existsSync(there.plan), words);
    ssh();
    await back(here);
    assertProgress(here, steps);
    assert.deepEqual(readdirSync(there.root), []);
  }
});

test("a copy doesn't count if it can't be flushed, arrives damaged, or is outdated already", async t => {
  const { here, there, program } = workstationAndCluster(t);
  for (const fault of ['exit 1', ': > pki/etcd/ca.key', `echo >> ${here.plan}`]) {
    program('sync', `if test -e pki; then ${fault}; fi`);
    await assert.rejects(away(here), /sending files|while it was being sent/);
    assert.deepEqual([handedOverSince(here.journal), existsSync(there.plan)], [undefined, false]);
    rmSync(there.root, { recursive: true });
  }
});

test('a handover by an earlier version, which has no receipt, comes back', async t => {
  const { here, there } = workstationAndCluster(t);
  record(here, 'one');
  cpSync(here.root, there.root, { recursive: true });
  const since = Date.now() + 1000;
  put(here, 'journal/away', `${new Date(since).toISOString()}\n`);
  put(there, 'cluster.taken', `${PLAN}# from an earlier trip\n`);
  put(there, 'cluster.yaml', GROWN);
  record(there, 'two');
  const renewed = read(here, 'pki/etcd/ca.crt');
  put(here, 'pki/people/admin.crt', renewed);
  utimesSync(join(here.pki, 'people/admin.crt'), new Date(), new Date(since + 1000));
  await back(here);
  assertProgress(here, ['one', 'two']);
  assert.deepEqual([read(here, 'cluster.yaml'), read(here, 'pki/people/admin.crt')], [GROWN, renewed]);
  assert.deepEqual(readdirSync(there.root), []);
});

test('a journal that an earlier version damaged on its way to the cluster comes back whole', async t => {
  const { here, there } = workstationAndCluster(t);
  record(here, here.pki);
  cpSync(here.root, there.root, { recursive: true });
  writeFileSync(there.journal, readFileSync(here.journal, 'latin1').replaceAll(here.root, SHARED), 'latin1');
  put(here, 'journal/away', `${new Date().toISOString()}\n`);
  await back(here);
  assertProgress(here, [here.pki]);
});

test('a command that hangs is ended', async t => {
  const { here, ssh } = workstationAndCluster(t);
  ssh({ before: 'exec sleep 600' });
  await assert.rejects(new Remote('n1', here).run('true', 50), /didn't end within/);
});
