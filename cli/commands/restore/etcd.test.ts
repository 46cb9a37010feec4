/** The command with the real book. No machine can be reached, so each attempt ends at its first step on a machine. */
import assert from 'node:assert/strict';
import { globSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { execa } from 'execa';
import { ProcedureProgress } from '../../../cluster/operate/procedure/progress.ts';
import { CHECKOUT, statePaths } from '../../../runner/state.ts';
import { testFolder } from '../../../software/testing/folder.ts';

const machine = (n: number, roles = 'etcd, control, storage, node') =>
  `  - { name: n${n}, mac: "52:54:00:00:00:0${n}", address: 10.0.0.1${n}, roles: [${roles}], disk: /dev/sda${roles === 'node' ? '' : ', data: [/dev/sdb]'} }\n`;

const PLAN = `name: home
network: { subnet: 10.0.0.0/24, router: 10.0.0.1, workstation: 10.0.0.2 }
api: { address: 10.0.0.10 }
ssh: { config: nowhere.conf }
machines:
${machine(1)}${machine(2)}${machine(3)}${machine(4, 'node')}`;

const onAll = (...steps: string[]) =>
  steps.flatMap(step => ['n1', 'n2', 'n3'].map(name => `${step} ${name}`));

/** An earlier attempt has done these cells. */
function stateAfter(t: TestContext, done: string[]) {
  const paths = statePaths(testFolder(t));
  writeFileSync(paths.plan, PLAN);
  writeFileSync(join(paths.root, 'nowhere.conf'), 'Host *\n  ProxyCommand false\n');
  new ProcedureProgress(paths, 'restore-etcd').begin().add(...done);
  const kfs = (...words: string[]) =>
    execa(join(CHECKOUT, 'kfs'), ['--state', paths.root, ...words], { reject: false });
  return { root: paths.root, kfs };
}

test('a restore that had found all members down tests them again', async t => {
  const { kfs } = stateAfter(t, onAll('restore-etcd-needed', 'restore-api-stop', 'restore-etcd-stop'));
  const { exitCode, stderr } = await kfs('restore', 'etcd');
  assert.equal(exitCode, 1);
  assert.match(stderr, /`restore-etcd-needed` for n\d.*this attempt has changed nothing.*kfs health/s);
});

test('a restore that has rebuilt the members continues, and finishes without a worker that is down', async t => {
  const { kfs } = stateAfter(t, [
    ...onAll('restore-etcd-needed', 'restore-api-stop', 'restore-etcd-stop', 'restore-etcd-members'),
    ...onAll('restore-etcd-start', 'restore-people', 'restore-flux', 'restore-api-start', 'restore-kubelets'),
    'restore-etcd-choose workstation',
    'restore-trash workstation',
    'restore-nodes workstation',
    'restore-ready workstation',
  ]);
  const { exitCode, stdout, stderr } = await kfs('restore', 'etcd');
  assert.equal(exitCode, 0, stderr);
  assert.match(stdout + stderr, /n4 is down.*kfs run restore-kubelets --on n4/);
});

test('a dry run writes and deletes nothing', async t => {
  const { root, kfs } = stateAfter(t, ['restore-etcd-needed n1']);
  const contents = () =>
    globSync('**', { cwd: root }).map(name => {
      const path = join(root, name);
      return statSync(path).isFile() ? `${name}: ${readFileSync(path, 'utf8')}` : name;
    });
  const before = contents();
  const commands = [
    ['restore', 'etcd'],
    ['renew'],
    ['replace', 'disk', 'n2'],
    ['replace', 'login-key'],
    ['shutdown'],
  ];
  for (const words of commands) {
    const { stdout, stderr } = await kfs(...words, '--dry-run', `--record=${root}/records/run.json`);
    assert.match(stdout, /Nothing ran/, stderr);
    assert.deepEqual(contents(), before, words.join(' '));
  }
});
