/** From the lab to real machines, and what the lab may do afterwards. No machine is contacted. */
import assert from 'node:assert/strict';
import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { Lab } from '../../lab/lab.ts';
import { takeOwnership } from '../../runner/journal/owner.ts';
import { type StatePaths, statePaths } from '../../runner/state.ts';
import { setPower, thaw } from '../migrations/testing/releases.ts';
import { loadPlan } from '../plan/load.ts';
import { machinesOf } from '../state/machines.ts';
import { openState } from '../state/open.ts';
import { kfsIn } from '../testing/kfs.ts';
import { ChapterCheckpoints } from './checkpoints/chapters.ts';
import { assertReplaceable } from './real-keys.ts';

const kfs = ({ root }: StatePaths, words: string) => kfsIn(root)(...words.split(' '));

const INIT =
  'plan init --subnet 10.99.0.0/24 --workstation 10.99.0.2 --machine mac=52:54:00:00:00:01,address=10.99.0.11,disk=/dev/sda,data=/dev/sdb';
const keyIn = ({ pki }: StatePaths) => readFileSync(join(pki, 'etcd/ca.key'), 'utf8');

test('kfs plan init gives real machines an empty directory, and the lab stays whole beside it', async t => {
  const paths = thaw(t);
  const key = keyIn(paths);
  writeFileSync(join(paths.root, 'kubectl'), `ssh -F ${paths.sshConfig}\n`);
  await new Lab(paths.lab).save('later', [join(paths.root, 'kubectl')]);
  assert.equal(kfs(paths, `${INIT} --name No_Label`).exitCode, 2);
  assert.equal(keyIn(paths), key, 'wrong answers move nothing');

  const { exitCode, stderr } = kfs(paths, INIT);
  assert.equal(exitCode, 0, stderr);
  assert.equal(loadPlan(paths.plan).name, 'home');
  for (const path of [paths.pki, paths.sshKey, paths.journal, paths.lab]) assert.ok(!existsSync(path), path);
  assert.equal(machinesOf(paths), undefined);

  const lab = statePaths(`${paths.root}-lab`);
  assert.ok(stderr.includes(`kfs --state ${lab.root}`), stderr);
  assert.deepEqual([keyIn(lab), machinesOf(lab)], [key, 'lab']);
  rmSync(join(lab.root, 'kubectl'));
  assert.equal(kfs(lab, 'lab restore later').exitCode, 0);
  assert.equal(readFileSync(join(lab.root, 'kubectl'), 'utf8'), `ssh -F ${lab.sshConfig}\n`);
});

test("it also works after the lab's plan was moved away, or replaced by the reader's own", t => {
  const moved = thaw(t);
  renameSync(moved.plan, join(dirname(moved.root), 'lab.yaml'));
  assert.equal(kfs(moved, INIT).exitCode, 0);
  assert.ok(!existsSync(moved.pki));

  const replaced = thaw(t);
  openState(replaced);
  setPower(replaced, 'manual');
  const own = readFileSync(replaced.plan, 'utf8');
  assert.equal(kfs(replaced, 'plan init').exitCode, 0);
  assert.deepEqual([readFileSync(replaced.plan, 'utf8'), existsSync(replaced.pki)], [own, false]);
});

test('a runner must end first, unless the lab has no keys yet: then only its plan makes way', t => {
  const paths = thaw(t);
  const runner = takeOwnership(paths.journal);
  t.after(runner.release);
  assert.match(kfs(paths, INIT).stderr, /another runner.*kfs plan init/s);
  for (const path of [paths.pki, paths.about]) rmSync(path, { recursive: true });
  assert.equal(kfs(paths, INIT).exitCode, 0);
  assert.equal(loadPlan(paths.plan).name, 'home');
  assert.equal(loadPlan(join(paths.root, 'cluster-lab.yaml')).name, 'lab');
  assert.ok(existsSync(paths.journal));
});

test('the lab replaces no file of real machines, in its own directory or in another', async t => {
  const [real, lab] = [thaw(t), thaw(t, 'edition-1.0.0')];
  setPower(real, 'manual');
  writeFileSync(join(real.pki, 'real.key'), '');
  const refusal = /belongs to real machines/;
  assert.match(kfs(real, 'lab restore keys').stderr, refusal);
  await assert.rejects(new ChapterCheckpoints(real, false).restore('any'), refusal);
  await new Lab(lab.lab).save('pki', [lab.pki]);
  assert.match(kfs(lab, `lab restore pki --with ${real.pki}`).stderr, refusal);
  for (const place of [real.root, dirname(real.root), real.sshKey])
    assert.throws(() => assertReplaceable(lab, [place]), refusal);

  rmSync(real.plan);
  assert.throws(() => assertReplaceable(real), refusal);
  assert.match(kfs(real, `${INIT},power=lab`).stderr, /has the keys of real machines/);
  rmSync(real.about);
  assert.throws(() => assertReplaceable(real), /may be those of real machines/);
  assert.ok(existsSync(join(real.pki, 'real.key')));
});
