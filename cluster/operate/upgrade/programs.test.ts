import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertNone } from '../../../base/testing/assert-none.ts';
import { keyOf } from '../../../runner/run/cells/subjects.ts';
import type { Plan } from '../../plan/plan.ts';
import { among, builtWith, edition, idOf, manifest, onAll, stepsIn } from '../../testing/book.ts';
import type { Simulation } from '../../testing/simulation.ts';
import { unsaved } from '../procedure/run.ts';
import { operatorOf } from '../procedure/testing/operator.ts';
import { upgradePrograms } from './programs.ts';
import { planOf } from './testing/cluster.ts';
import { changesTo, installedVersions } from './versions.ts';
import { begun, type LastUpgrade, mayBeRunning } from './way-back.ts';
import { workOf } from './work.ts';

const older = planOf({ kubernetes: '1.36.8', etcd: '3.7.2', containerd: '2.4.1' });
const today = planOf();
const old = await builtWith(older);
const DRAIN = ['upgrade-drain', 'node-kubelet', 'upgrade-uncordon'];

function attempt(
  before: Simulation,
  plan: Plan,
  { back = false, last = undefined as LastUpgrade | undefined, progress = unsaved() } = {},
) {
  const cluster = before.under(plan);
  const { book } = cluster.core;
  const changes = changesTo(plan.versions, mayBeRunning(installedVersions(book, cluster.core.cells()), last));
  const operator = operatorOf(cluster);
  const upgrade = { changes, back, work: workOf(book, cluster.core.cells(), changes, !back) };
  const stage = upgradePrograms(operator, progress, upgrade, () => operator.asked.push('noted'));
  return { cluster, operator, stage, last: begun(last, changes), progress };
}

const stale = ({ core }: Simulation) =>
  core
    .cells()
    .all()
    .filter(({ step, status }) => status === 'stale' && core.step(step).kind !== 'show')
    .map(keyOf);

function assertOrder(cells: string[], ...steps: string[]) {
  const seen = among(cells, ...steps).map(idOf);
  assert.deepEqual(
    seen.filter((step, index) => step !== seen[index - 1]),
    steps,
  );
}

const up = attempt(old, today);
const promised = up.stage.cells().map(keyOf);
const obstacle = await up.stage.run();

test('a minor version goes up: tests, snapshot, etcd, API servers, controllers, kubelets, and the renewal', () => {
  assert.equal(obstacle, undefined);
  assertOrder(
    up.operator.asked,
    ...['upgrade-well', 'upgrade-snapshot', 'noted', 'etcd-programs', 'etcd-start', 'etcd-join'],
    ...[
      'base-containerd-start',
      'control-apiserver',
      'control-managers',
      'node-kubelet',
      'node-proxy',
      'renew-in-use',
    ],
  );
  assert.deepEqual(among(up.operator.asked, ...DRAIN), [...onAll(...DRAIN), ...onAll('upgrade-uncordon')]);
  assert.deepEqual(stale(up.cluster), []);
});

test('the dry run lists exactly those steps, and none that destroys or is a drill', () => {
  assert.deepEqual(
    promised,
    up.operator.asked.filter(cell => cell !== 'noted'),
  );
  assertNone(stepsIn(promised), ({ destroys, drill }) => destroys || drill);
});

test('on the way back, no program is ever newer than the API servers, and an unwell cluster is accepted', async () => {
  const { stage, operator, cluster } = attempt(up.cluster, older, { back: true });
  assert.equal(await stage.run(), undefined);
  assertOrder(
    operator.asked,
    'node-kubelet',
    'node-proxy',
    'control-programs',
    'upgrade-managers-back',
    'control-apiserver',
  );
  assert.deepEqual(among(operator.asked, 'upgrade-drain'), onAll('upgrade-drain'));
  assert.deepEqual(among(operator.asked, 'upgrade-well', 'upgrade-snapshot', 'renew-issue'), []);
  assert.deepEqual(stale(cluster), []);
});

test('a step that this edition has added runs, if the reader has passed its place', async () => {
  const added = 'dhcp-own-address';
  const ranAfter = async (to: string) => {
    const cells = old.core.book.cells().filter(({ step }) => step !== added);
    const cluster = await builtWith(today, { to, cells });
    return among(attempt(cluster, today).stage.cells().map(keyOf), added);
  };
  assert.deepEqual(await ranAfter('base-time-start'), onAll(added));
  assert.deepEqual(await ranAfter('base-carrier'), []);
});

test('a changed step gets the new step that it needs', async () => {
  const earlier = await builtWith(
    today,
    { to: 'scale-single' },
    edition(['scale-single'], ['scale-blocklist']),
  );
  const { stage, operator } = attempt(earlier.under(today, manifest), today);
  assert.equal(await stage.run(), undefined);
  assertOrder(operator.asked, 'scale-blocklist', 'scale-single');
});

test('a patch drains nothing', async () => {
  const { stage, operator } = attempt(up.cluster, planOf({ kubernetes: '1.37.1' }));
  assert.equal(await stage.run(), undefined);
  assert.deepEqual(among(operator.asked, 'upgrade-drain', 'node-kubelet'), onAll('node-kubelet'));
});

test('nothing changes on an unwell cluster', async () => {
  const { stage, operator, cluster } = attempt(old, today);
  operator.failing = 'upgrade-well';
  assert.equal((await stage.run())?.cell?.step, 'upgrade-well');
  assert.deepEqual(among(operator.asked, 'noted', 'upgrade-snapshot'), []);
  assert.ok(cluster.ran.every(cell => cell.endsWith(' workstation')));
});

test('an upgrade that stopped before its first change tests the cluster and saves etcd again', async () => {
  const first = attempt(old, today);
  const { run } = first.operator;
  first.operator.run = async (selection, mode) =>
    first.operator.asked.includes('noted') ? { results: [], stopped: true } : run(selection, mode);
  assert.equal((await first.stage.run())?.kind, 'stopped');
  const again = attempt(first.cluster, today, first).stage.cells().map(keyOf);
  assertOrder(again, 'upgrade-well', 'upgrade-apis', 'upgrade-snapshot');
});

test('after a blocked drain, the node takes pods again, and the upgrade can go on or back', async () => {
  const first = attempt(old, today);
  first.operator.failing = 'upgrade-drain';
  assert.equal((await first.stage.run())?.cell?.step, 'upgrade-drain');
  assert.deepEqual(among(first.operator.asked, ...DRAIN), ['upgrade-uncordon n1']);

  const again = attempt(first.cluster, today, first);
  assert.equal(await again.stage.run(), undefined);
  assert.deepEqual(among(again.operator.asked, 'upgrade-snapshot', 'upgrade-drain'), onAll('upgrade-drain'));

  const back = attempt(first.cluster, older, { back: true, last: first.last });
  back.operator.failing = 'upgrade-drain';
  assert.equal(await back.stage.run(), undefined);
  assert.deepEqual(stale(back.cluster), []);
});

test('wherever an upgrade is interrupted, the next one finishes, and drains no node again that is done', async () => {
  const calls = new Set(promised.map(idOf));
  for (const step of ['etcd-mirror', 'node-kubelet', 'upgrade-uncordon', 'node-proxy', 'control-keys']) {
    assert.ok(calls.has(step));
    const first = attempt(old, today);
    const { run } = first.operator;
    first.operator.run = async (selection, mode) => {
      const round = await run(selection, mode);
      return { ...round, stopped: round.results.some(result => result.step === step) };
    };
    assert.equal((await first.stage.run())?.kind, 'stopped');
    const second = attempt(first.cluster, today, first);
    assert.equal(await second.stage.run(), undefined);
    assert.deepEqual(
      among([...first.cluster.ran, ...second.cluster.ran], 'node-kubelet'),
      onAll('node-kubelet'),
      step,
    );
    const drained = among([...first.operator.asked, ...second.operator.asked], 'upgrade-drain');
    assert.deepEqual(drained.slice(step === 'node-kubelet' ? 1 : 0), onAll('upgrade-drain'), step);
    assert.deepEqual(stale(second.cluster), []);
  }
});

test('no other series changes a version, or runs a step before it refuses', async () => {
  for (const selection of [{ what: [] }, { what: [], stale: true }, { what: ['etcd-programs'] }]) {
    const cluster = old.under(today);
    await assert.rejects(cluster.run(selection), {
      message: /change etcd from 3\.7\.2/,
      next: /kfs upgrade/,
    });
    assert.deepEqual(cluster.ran, []);
  }
});

test('a first installation takes a new version, because it has nothing that an upgrade could use', async () => {
  const cluster = (await builtWith(older, { to: 'etcd-start' })).under(today);
  await cluster.run({ what: [], to: 'one-machine' });
  assert.deepEqual(among(cluster.ran, 'etcd-programs'), onAll('etcd-programs'));
});

/** The cells that an upgrade runs on a finished cluster whose edition lacked these steps. */
async function addedByUpgrade(ids: string[], added: string[] = []) {
  const steps = edition([], ids).steps.map(step => ({
    ...step,
    needs: step.needs.filter(id => !ids.includes(id)),
  }));
  const earlier = await builtWith(today, { to: 'one-machine' }, { ...manifest, steps });
  const { stage, cluster } = attempt(earlier.under(today, { ...manifest, added }), today);
  assert.equal(await stage.run(), undefined);
  return among(cluster.ran, ...ids);
}

test('an upgrade adds new steps on the workstation, with the requirements above them, but no lesson', async () => {
  assert.deepEqual(await addedByUpgrade(['storage-guard', 'storage-provisioner', 'storage-kept']), [
    ...onAll('storage-guard'),
    'storage-provisioner workstation',
  ]);
});

test('an upgrade adds a new event only if the book lists it', async () => {
  const { id } = manifest.steps.find(
    step =>
      step.chapter === 'one-machine/etcd' && step.kind === 'event' && step.on === 'first' && !step.lesson,
  )!;
  assert.deepEqual(await addedByUpgrade([id]), []);
  assert.deepEqual(await addedByUpgrade([id], [id]), [`${id} n1`]);
});

test('neither a run nor an upgrade repeats a finished lesson whose text has changed', async () => {
  const taught = manifest.steps.filter(step => step.lesson || (step.example && step.kind === 'event'));
  const cluster = old.under(older, edition(taught.map(({ id }) => id)));
  assert.deepEqual(workOf(cluster.core.book, cluster.core.cells(), [], true), []);
  const results = await cluster.run({ what: [] });
  assertNone(results, ({ step, reason }) => taught.some(({ id }) => id === step) && reason === '');
});

test("a machine gives the API's address away before its etcd or API server restarts", () => {
  const restarts = ['etcd-start n1', 'etcd-join n2', 'etcd-join n3', ...onAll('control-apiserver')];
  assert.deepEqual(
    among(up.operator.asked, 'upgrade-address', 'etcd-start', 'etcd-join', 'control-apiserver'),
    restarts.flatMap(cell => [cell.replace(/\S+/, 'upgrade-address'), cell]),
  );
});

test('LVM ignores mapped images before a step stops the OSDs, because an older cluster has such images', () => {
  const { steps } = manifest;
  const filters = steps.findIndex(({ text }) => text.includes('global_filter'));
  const stops = steps.findIndex(({ text }) => text.includes('stop ceph-osd'));
  assert.ok(filters >= 0 && filters < stops);
});
