import assert from 'node:assert/strict';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { execa, execaSync } from 'execa';
import { markHandedOver } from '../../runner/journal/handover.ts';
import { createRunner } from '../../runner/run/engine.ts';
import { type StatePaths, statePaths } from '../../runner/state.ts';
import { STATE_FORMAT } from '../migrations/state.ts';
import { setPower, thaw } from '../migrations/testing/releases.ts';
import { CLUSTER_RULES } from '../plan/for-runner.ts';
import { loadPlan } from '../plan/load.ts';
import { manifest } from '../testing/book.ts';
import { assertFails, KFS, kfsIn } from '../testing/kfs.ts';
import { readAbout } from './about.ts';
import { machinesOf } from './machines.ts';
import { openState } from './open.ts';

const planText = ({ plan }: StatePaths) => readFileSync(plan, 'utf8');

test("two commands at once migrate a directory once, and say what they changed in the reader's plan", async t => {
  const paths = thaw(t, 'first-edition');
  const both = await Promise.all([1, 2].map(() => kfsIn(paths.root).start('plan', 'check')));
  for (const { stdout } of both) assert.match(stdout, /no problems/);
  assert.equal(both.filter(({ stderr }) => stderr.includes('deleted the versions')).length, 1);
  assert.doesNotMatch(planText(paths), /^versions|1\.37\.2/m);
  assert.equal(readAbout(paths).format, STATE_FORMAT);
});

test('a migration that was interrupted before its last write ends the same', t => {
  const paths = thaw(t, 'first-edition');
  setPower(paths, 'manual');
  openState(paths);
  const seen = () => [planText(paths), readAbout(paths), readFileSync(join(paths.root, 'passphrase'))];
  const whole = seen();
  rmSync(paths.about);
  openState(paths, assert.fail);
  assert.deepEqual(seen(), whole);
});

test('a plan that the cluster has for now keeps its bytes', t => {
  const paths = thaw(t, 'first-edition');
  const before = planText(paths);
  markHandedOver(paths.journal, new Date());
  openState(paths);
  assert.equal(planText(paths), before);
});

for (const [disk, prepare] of [
  ['read-only', 'mount --bind -o ro "$0" "$0"'],
  [
    'full',
    'cp -a "$0" "$0.2"; mount -t tmpfs -o size=8m tmpfs "$0"; cp -a "$0.2/." "$0"; ! cat /dev/zero > "$0/fill"',
  ],
])
  test(`an older directory on a ${disk} disk is read as it is`, async t => {
    const paths = thaw(t, 'first-edition');
    setPower(paths, 'manual');
    const inside = ['--map-root-user', '--mount', 'sh', '-ec', `${prepare}; "$@"`, paths.root];
    const { stdout } = await execa('unshare', [
      ...inside,
      KFS,
      '--state',
      paths.root,
      'plan',
      'show',
      '--json',
    ]);
    assert.deepEqual(JSON.parse(stdout), loadPlan(paths.plan));
  });

test('a directory of a newer version is refused by command and engine, and stays as it is', async t => {
  const paths = thaw(t);
  const newer = JSON.stringify({ format: STATE_FORMAT + 1, keys: 'of another shape' });
  writeFileSync(paths.about, newer);
  assertFails(
    kfsIn(paths.root)('lab', 'restore', 'keys'),
    3,
    /a newer version of kfs has written .*git pull/s,
  );
  await assert.rejects(
    createRunner({ rules: CLUSTER_RULES, manifest, plan: null, paths }),
    /a newer version/,
  );
  assert.equal(readFileSync(paths.about, 'utf8'), newer);
});

test('opening creates no directory, and leaves one alone that holds no state', t => {
  const around = dirname(thaw(t).root);
  openState(statePaths(join(around, 'mistyped')));
  openState(statePaths(around));
  assert.deepEqual(
    [existsSync(join(around, 'mistyped')), existsSync(statePaths(around).about)],
    [false, false],
  );
});

test('the engine takes no plan for the other kind of machines, at its start or later', async t => {
  for (const [own, other, refusal] of [
    ['lab', 'manual', /has a lab's keys/],
    ['manual', 'lab', /has the keys of real machines/],
  ] as const) {
    const paths = thaw(t);
    setPower(paths, own);
    openState(paths);
    const runner = await createRunner({ rules: CLUSTER_RULES, manifest, plan: loadPlan(paths.plan), paths });
    setPower(paths, other);
    const plan = loadPlan(paths.plan);
    assert.throws(() => runner.setPlan(plan), refusal);
    await runner.close();
    await assert.rejects(createRunner({ rules: CLUSTER_RULES, manifest, plan, paths }), refusal);
  }
});

test('keys belong to their machines as soon as they are made', t => {
  const paths = thaw(t);
  rmSync(paths.pki, { recursive: true });
  const kfs = kfsIn(paths.root);
  kfs.ok('pki', 'init', 'root');
  setPower(paths, 'manual');
  for (const words of ['pki init', 'plan check'])
    assert.match(kfs(...words.split(' ')).stderr, /has a lab's keys.*kfs plan init/s);
});

test("keys that take the place of a lab's are judged anew, and a plan under another name doesn't decide", t => {
  const [paths, real] = [thaw(t), thaw(t, 'edition-1.0.0')];
  writeFileSync(paths.plan, planText(paths).replace('name: lab', 'name: home'));
  setPower(paths, 'manual');
  openState(paths);
  assert.equal(machinesOf(paths), 'lab');
  setPower(real, 'manual');
  cpSync(real.pki, paths.pki, { recursive: true });
  cpSync(real.plan, paths.plan);
  assert.equal(machinesOf(paths), 'real');
});

test("git clean -xdf deletes a lab's directory, but nothing of real machines", t => {
  for (const power of ['lab', 'manual'] as const) {
    const paths = thaw(t);
    const cwd = dirname(paths.root);
    setPower(paths, power);
    openState(paths);
    writeFileSync(join(cwd, '.gitignore'), '.kfs/\n');
    mkdirSync(join(cwd, 'dist'));
    for (const words of ['init', 'add .gitignore', 'clean -Xdf', 'clean -xdf'])
      execaSync('git', words.split(' '), { cwd });
    execaSync('git', ['clean', '-xdf'], { cwd: power === 'lab' ? cwd : paths.root, reject: false });
    assert.equal(existsSync(join(cwd, 'dist')), false);
    for (const file of [join(paths.pki, 'etcd/ca.key'), paths.sshKey, paths.plan, paths.journal])
      assert.equal(existsSync(file), power === 'manual', file);
  }
});
