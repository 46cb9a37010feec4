import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { shellQuote } from '../../base/shell-word.ts';
import { assertNone } from '../../base/testing/assert-none.ts';
import { setVariable } from '../../base/testing/environment.ts';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { statePaths } from '../../runner/state.ts';
import { ALL, testPlan } from '../testing/plan.ts';
import { environmentFor, renderEnv } from './environment.ts';
import { planIn } from './testing/parsed.ts';
import { ONE, THREE } from './testing/plans.ts';
import { VARIABLES } from './variables.ts';

const plan = planIn(THREE);
const paths = statePaths('/state');
const options = { checkout: '/checkout' };

test('a step on a machine sees the cluster and the machine, and nothing of the workstation', () => {
  const env = environmentFor(plan, paths, 'n2', options);
  assert.partialDeepStrictEqual(env, {
    KFS_MACHINE: 'n2',
    KFS_ADDRESS: '192.0.2.22',
    KFS_MAC: '52:54:00:00:00:02',
    KFS_ROLES: 'etcd control storage node',
    KFS_DATA_DISKS: '/dev/vdb',
    KFS_FIRST: 'n1',
    KFS_FIRST_ADDRESS: '192.0.2.21',
    KFS_MACHINES: 'n1 n2 n3',
    KFS_ETCD_ADDRESSES: '192.0.2.21 192.0.2.22 192.0.2.23',
    KFS_ETCD_URLS: 'https://192.0.2.21:2379,https://192.0.2.22:2379,https://192.0.2.23:2379',
    KFS_ETCD_SERVERS: 'https://192.0.2.22:2379',
    KFS_CEPH_MONITORS: '[v2:192.0.2.21:3300],[v2:192.0.2.22:3300],[v2:192.0.2.23:3300]',
    KFS_API_SERVICE_ADDRESS: '10.96.0.1',
    KFS_CLUSTER_DNS: '10.96.0.10',
    KFS_MIRROR: 'http://192.0.2.10:8080',
    KFS_VERSION_LOCAL_PATH_PROVISIONER: '0.0.37',
  });
  assertNone(Object.keys(env), name => !name.startsWith('KFS_'));
  assert.equal(env.KFS_STATE, undefined);
});

test('an API server on a machine without a member of etcd is told of all members', () => {
  const env = environmentFor(testPlan(ALL, ['control']), paths, 'n2');
  assert.equal(env.KFS_ETCD_SERVERS, 'https://10.77.0.11:2379');
});

test('a step on the workstation sees folders and finds kfs, and no machine', t => {
  setVariable(t, 'PATH', '/usr/bin:/bin');
  const env = environmentFor(plan, paths, 'workstation', options);
  assert.equal(env.KFS_PKI, '/state/pki');
  assert.equal(env.KFS_BOOK, '/checkout');
  assert.equal(env.PATH, '/checkout:/state/bin:/usr/bin:/bin');
  assert.equal(env.KFS_MACHINE, undefined);
});

test('a step on the workstation for a machine sees both', () => {
  const env = environmentFor(plan, paths, 'n3', { ...options, on: 'workstation' });
  assert.equal(env.KFS_MACHINE, 'n3');
  assert.equal(env.KFS_SSH_CONFIG, '/state/ssh/config');
  assert.deepEqual(new Set(Object.keys(env)), new Set([...VARIABLES.map(({ name }) => name), 'PATH']));
});

test('without a plan there is the workstation alone', () => {
  const env = environmentFor(null, paths, 'workstation', options);
  const names = 'KFS_HOME KFS_STATE KFS_PKI KFS_PLAN KFS_SSH_CONFIG KFS_BOOK KFS_BUILD_ALL PATH';
  assert.equal(Object.keys(env).join(' '), names);
  assert.throws(() => environmentFor(null, paths, 'n1', options), { code: 'plan-missing' });
  assert.throws(() => environmentFor(plan, paths, 'n9', options), { code: 'plan-invalid' });
});

test('the table names each variable once, in the form that a job takes, with its meaning', () => {
  assert.equal(new Set(VARIABLES.map(({ name }) => name)).size, VARIABLES.length);
  for (const { name, meaning } of VARIABLES) {
    assert.match(name, /^KFS_[A-Z][A-Z_]*$/);
    assert.ok(meaning.length > 5, name);
  }
});

test('the environment is the same however often it is made, also in its order', () => {
  const once = JSON.stringify(environmentFor(plan, paths, 'n1', options));
  assert.equal(JSON.stringify(environmentFor(plan, paths, 'n1', options)), once);
});

const NASTY = `it's "$HOME" \`id\` \\ !x *\n#end `;

for (const shell of ['bash', 'dash', 'zsh']) {
  const present = spawnSync(shell, ['-c', ':']).status === 0;
  test(`${shell} reads from the file exactly what a step sees`, {
    skip: !present && `${shell} is not installed`,
  }, t => {
    const dir = tempFolder(t);
    const checkout = `${dir}/it's a [checkout]`;
    setVariable(t, 'PATH', '/usr/bin:/bin');
    const env = {
      ...environmentFor(plan, statePaths(`${dir}/a b`), 'n1', { ...options, on: 'workstation', checkout }),
      KFS_NASTY: NASTY,
    };
    writeFileSync(join(dir, 'cluster.env'), renderEnv(env));
    const script =
      'set -eu; . ./cluster.env; . ./cluster.env; exec "$0" -e "process.stdout.write(JSON.stringify(process.env))"';
    const run = spawnSync(shell, ['-c', script, process.execPath], {
      cwd: dir,
      env: { PATH: '/usr/bin:/bin', HOME: dir },
      stdio: ['ignore', 'pipe', 'pipe'], // with a socket for input, bash takes itself for a remote shell and reads ~/.bashrc
      encoding: 'utf8',
    });
    assert.equal(run.stderr, '');
    const seen: Record<string, string> = JSON.parse(run.stdout);
    for (const [name, value] of Object.entries(env)) assert.equal(seen[name], value, name);
  });
}

test('quoting leaves nothing for the shell to read', () => {
  assert.equal(shellQuote("a'b"), `'a'\\''b'`);
});

test('the tenth address follows the range of the plan', () => {
  const other = planIn(`${ONE}services: 10.97.4.0/24\n`);
  assert.equal(environmentFor(other, paths, 'n1', options).KFS_CLUSTER_DNS, '10.97.4.10');
});
