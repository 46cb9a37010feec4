/** The command with the real book. No machine can be reached, so each attempt ends at its next step. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { execa } from 'execa';
import { testFolder } from '../../../../software/testing/folder.ts';
import { ProcedureProgress } from '../../../cluster/procedure/progress.ts';
import { keyOf } from '../../../run/cells/subjects.ts';
import { CHECKOUT, statePaths } from '../../../state.ts';

const machine = (n: number) =>
  `  - { name: n${n}, mac: "52:54:00:00:00:0${n}", address: 10.0.0.1${n}, roles: [etcd, control, storage, node], disk: /dev/sda, data: [/dev/sdb] }\n`;

const PLAN = `name: home
network: { subnet: 10.0.0.0/24, router: 10.0.0.1, workstation: 10.0.0.2 }
api: { address: 10.0.0.10 }
ssh: { config: nowhere.conf }
machines:
${[1, 2, 3].map(machine).join('')}`;

/** The first step has found these members down. */
async function attemptAfter(t: TestContext, down: string[]) {
  const paths = statePaths(testFolder(t));
  writeFileSync(paths.plan, PLAN);
  writeFileSync(join(paths.root, 'nowhere.conf'), 'Host *\n  ProxyCommand false\n');
  const keys = down.map(subject => keyOf({ step: 'restore-etcd-needed', subject }));
  const progress = () => new ProcedureProgress(paths, 'restore-etcd');
  progress()
    .begin()
    .add(...keys);
  const words = ['--state', paths.root, 'restore', 'etcd'];
  const { exitCode, stderr } = await execa(join(CHECKOUT, 'kfs'), words, { reject: false });
  assert.equal(exitCode, 1, stderr);
  return { stderr, remembered: keys.filter(key => progress().has(key)).length };
}

test('a restore tests all members again, however the last attempt ended before it had found all down', async t => {
  const { stderr, remembered } = await attemptAfter(t, ['n1', 'n2']);
  assert.match(stderr, /`restore-etcd-needed` for n\d.*this attempt has changed nothing.*kfs health/s);
  assert.equal(remembered, 0);
});

test('a restore that has begun remembers how far it has come', async t => {
  const { stderr, remembered } = await attemptAfter(t, ['n1', 'n2', 'n3']);
  assert.match(stderr, /`restore-api-stop`.*correct that, then run the same command again/s);
  assert.equal(remembered, 3);
});
