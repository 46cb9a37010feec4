import assert from 'node:assert/strict';
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import pty from 'node-pty';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { loadPlan } from '../../cluster/plan/load.ts';
import { ONE, replaced } from '../../cluster/plan/testing/plans.ts';
import { assertFails, KFS, kfsIn } from '../../cluster/testing/kfs.ts';
import { CHECKOUT, statePaths } from '../../runner/state.ts';
import { namespacesDenied } from '../../software/builder/namespaces.ts';

const MACHINE = 'mac=52:54:00:00:00:01,address=192.0.2.21,disk=/dev/sda,data=/dev/sdb';
const INIT = ['init', '--subnet', '192.0.2.0/24', '--workstation', '192.0.2.10', '--machine', MACHINE];

/** `kfs plan` in a new state directory, which has this plan. */
function stateWith(t: TestContext, text?: string) {
  const paths = statePaths(tempFolder(t));
  if (text !== undefined) writeFileSync(paths.plan, text);
  const kfs = kfsIn(paths.root);
  const read = (name: string) => readFileSync(join(paths.root, name), 'utf8');
  return { paths, read, plan: kfs.bind(null, 'plan'), ok: kfs.ok.bind(null, 'plan') };
}

test('init writes a plan, its schema and what follows from it; show, check and env read them', t => {
  const { paths, read, plan, ok } = stateWith(t);
  assert.partialDeepStrictEqual(plan(...INIT), { exitCode: 0, stderr: '' });
  assert.match(read('cluster.yaml'), /^# yaml-language-server: \$schema=cluster\.schema\.json\n/);
  assert.equal(JSON.parse(read('cluster.schema.json')).title, 'cluster.yaml');
  assert.match(read('cluster.env'), /KFS_MACHINES='n1'/);
  assert.equal(statSync(paths.sshConfig).mode & 0o777, 0o600);

  assert.match(ok('check'), /cluster\.yaml: 1 machine, no problems/);
  assert.match(
    ok('show'),
    /^n1 +192\.0\.2\.21 +52:54:00:00:00:01 +etcd control storage node +\/dev\/sda +\/dev\/sdb +manual$/m,
  );
  assert.equal(JSON.parse(ok('show', '--json')).api.name, 'api.kfs.home.arpa');
  assert.match(ok('env', 'n1'), /^export KFS_DATA_DISKS='\/dev\/sdb'$/m);
});

test('remove takes a machine out of the plan, but not the first one, on which the others depend', t => {
  const { read, plan } = stateWith(t);
  const second = 'mac=52:54:00:00:00:02,address=192.0.2.22,disk=/dev/sda,data=/dev/sdb,roles=storage+node';
  assert.equal(plan(...INIT, '--machine', second).stderr, '');
  assertFails(plan('remove', 'n1'), 3, /n1 is the first machine.*same name/s);
  assertFails(plan('remove', 'n7'), 2, /no machine n7.*n1, n2/s);
  assert.partialDeepStrictEqual(plan('remove', 'n2'), { exitCode: 0, all: 'removed n2 from the plan\n' });
  assert.match(read('cluster.env'), /KFS_MACHINES='n1'/);
});

test('a plan that is there is never written over', t => {
  const { read, plan } = stateWith(t, '# mine\n');
  assertFails(plan(...INIT), 3, /there is a plan already/);
  assert.equal(read('cluster.yaml'), '# mine\n');
});

test('without a terminal init names the flags that are missing, and writes nothing', t => {
  const { paths, plan } = stateWith(t);
  assertFails(plan('init', '--name', 'home'), 2, /answers are missing: --subnet; --machine/);
  assert.ok(!existsSync(paths.plan));
});

test('answers that make no plan are told by their flags, and nothing is written', t => {
  const { paths, plan } = stateWith(t);
  const init = plan(...INIT, '--pods', '192.0.2.0/23', '--name', 'Home');
  assertFails(init, 2, /--pods: the pod range 192\.0\.2\.0\/23 overlaps the subnet/);
  assert.match(init.stderr, /--name: `Home` is not a DNS label/);
  assert.ok(!existsSync(paths.plan));
});

test('check names file, line and column of every problem, for people and for programs', t => {
  const { paths, plan } = stateWith(
    t,
    replaced(replaced(ONE, 'name: home', 'name: HOME'), '/dev/vdb', '/dev/vda'),
  );
  const file = paths.plan;
  assertFails(plan('check'), 1, new RegExp(`${file}:1:7: .*${file}:14:12: `, 's'));
  const json = plan('check', '--json');
  assert.equal(json.exitCode, 1);
  const { ok, issues } = JSON.parse(json.stdout);
  assert.equal(ok, false);
  assert.deepEqual(issues[1].place, { file, line: 14, column: 12 });
  assert.deepEqual(issues[1].path, ['machines', 0, 'data', 0]);
});

test('without a plan each command says so, but the workstation has its variables', t => {
  const { plan, ok } = stateWith(t);
  for (const args of [['show'], ['check'], ['env', 'n1'], ['render']])
    assertFails(plan(...args), 3, /there is no plan at .*\n {2}→ .*`kfs plan init`/);
  assert.match(ok('env', 'workstation'), /^export KFS_STATE=/m);
});

test('env of a machine, seen from the workstation, has both; an unknown machine is refused', t => {
  const { paths, plan, ok } = stateWith(t, ONE);
  const env = JSON.parse(ok('env', 'n1', '--on', 'workstation', '--json'));
  assert.deepEqual([env.KFS_MACHINE, env.KFS_STATE, env.KFS_BOOK], ['n1', paths.root, CHECKOUT]);
  assert.match(plan('env', 'n9').stderr, /the plan has no machine n9/);
  assert.equal(plan('env', 'n1', '--on', 'moon').exitCode, 2);
});

test('the schema and the variables print without a plan', t => {
  const { ok } = stateWith(t);
  assert.equal(JSON.parse(ok('schema')).type, 'object');
  assert.match(ok('variables'), /^KFS_CLUSTER_DNS +cluster +the address of the cluster's DNS server/m);
  assert.partialDeepStrictEqual(JSON.parse(ok('variables', '--json')), [{ name: 'KFS_MACHINE' }]);
});

test('render writes what is missing, and says what it wrote', t => {
  const { ok } = stateWith(t, ONE);
  assert.match(ok('render'), /cluster\.env {2}written\n.*config {2}written/);
  assert.match(ok('render'), /cluster\.env {2}unchanged\n.*config {2}unchanged/);
});

/** Nothing that init asks for leaves this computer: the plans here name routers that nobody has. */
const NO_NETWORK = [
  'unshare',
  ...(process.getuid?.() === 0 ? [] : ['--user', '--map-current-user']),
  '--net',
];
const skip = namespacesDenied(NO_NETWORK.slice(1))?.why ?? false;

/** Types each answer when its question is on the screen; an empty one takes the default. */
function answering(
  state: string,
  args: string[],
  answers: [question: string, keys: string][],
): Promise<{ status: number; screen: string }> {
  const program = ['NO_COLOR=1', ...NO_NETWORK, KFS, '--state', state, 'plan', ...args];
  const terminal = pty.spawn('/usr/bin/env', program, {
    name: 'xterm-256color',
    cwd: CHECKOUT,
    cols: 160,
    rows: 50,
    encoding: null,
  });
  const waiting = [...answers];
  let screen = '';
  let seen = 0;
  terminal.onData(data => {
    screen += data.toString();
    const [next] = waiting;
    const at = next ? screen.indexOf(next[0], seen) : -1;
    if (!next || at < 0) return;
    seen = at + next[0].length;
    waiting.shift();
    terminal.write(next[1]);
  });
  return new Promise(resolve => terminal.onExit(({ exitCode }) => resolve({ status: exitCode, screen })));
}

const QUESTIONS: [string, string][] = [
  ["The cluster's name", '\r'],
  ['The DNS domain', '\r'],
  ['The network that your router serves', '\x15192.0.2.0/24\r'],
  ["The router's address", '\r'],
  ["192.0.2.1 isn't a time server (NTP)", 'time.example.org\r'],
  ["This workstation's address", '192.0.2.10\r'],
  ['Name of machine 1', '\r'],
  ['n1: MAC address', '52:54:00:00:00:01\r'],
  ['n1: the address', '192.0.2.21\r'],
  ['n1: system disk', '\r'],
  ['n1: data disks', '/dev/sdb\r'],
  ['n1: roles', '\r'],
  ['Add another machine', '\r'],
  ['A free address for the API', '\r'],
  ['Where backups go', 'sftp:me@nas.example.org:/backups\r'],
  ['Where alerts go', 'none\r'],
];

test('on a terminal init asks, offers a default for what has one, and writes the plan', {
  skip,
  timeout: 300_000,
}, async t => {
  const { paths } = stateWith(t);
  const { status, screen } = await answering(paths.root, ['init'], QUESTIONS);
  assert.equal(status, 0, screen);
  const plan = loadPlan(paths.plan);
  assert.deepEqual(plan.network, {
    subnet: '192.0.2.0/24',
    router: '192.0.2.1',
    workstation: '192.0.2.10',
    dns: ['192.0.2.1'],
    time: ['time.example.org'],
  });
  assert.deepEqual(plan.machines[0]!.roles, ['etcd', 'control', 'storage', 'node']);
  assert.equal(plan.api.address, '192.0.2.254');
  assert.deepEqual([plan.backup!.target, plan.declined], ['sftp:me@nas.example.org:/backups', ['alerts']]);
});

test('a wrong answer is told at once and asked again; Ctrl-C writes nothing', {
  skip,
  timeout: 300_000,
}, async t => {
  const { paths } = stateWith(t);
  const { status, screen } = await answering(
    paths.root,
    ['init', '--name', 'x', '--domain', 'a.b', '--subnet', '192.0.2.0/24', '--router', '192.0.2.1'],
    [
      ["isn't a time server", '\r'],
      ["This workstation's address", '192.0.2.999\r'],
      ['is not an IPv4 address', '\x03'],
    ],
  );
  assert.equal(status, 130, screen);
  assert.match(screen, /you left before the plan was written/);
  assert.ok(!existsSync(paths.plan));
});
