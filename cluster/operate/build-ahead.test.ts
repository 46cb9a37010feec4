/** The real book, for a reader whose chapters build their own software. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as turn } from 'node:timers/promises';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { chooseRoute } from '../../runner/run/chosen-route.ts';
import type { Runner } from '../../runner/run/runner.ts';
import { statePaths } from '../../runner/state.ts';
import { loadComponents } from '../../software/component.ts';
import { builtWith, idOf, manifest } from '../testing/book.ts';
import { lab } from '../testing/plan.ts';
import { Simulation } from '../testing/simulation.ts';
import { buildAhead } from './build-ahead.ts';

const plan = lab();
const parts = manifest.steps.filter(({ unless }) => unless === 'software');
const paths = statePaths(tempFolder());

const buildsIn = ({ ran }: Simulation) =>
  ran.map(idOf).filter(id => id === 'software-build' || parts.some(part => part.id === id));

test('the chapters together build each component that every cluster needs, once', () => {
  const built = parts.flatMap(({ text }) => /^kfs software build (.+)/.exec(text)![1]!.split(' '));
  const needed = loadComponents().flatMap(({ name, optional }) => (optional ? [] : [name]));
  assert.deepEqual(built.sort(), needed.sort());
});

test('after the whole build, no chapter builds', async () => {
  const cluster = await builtWith(plan, { to: 'storage-provisioner' });
  assert.deepEqual([buildsIn(cluster), cluster.refusals], [['software-build'], []]);
});

test('the first pod waits for no add-on and no CSI driver, and a longer route still pushes their images', async () => {
  const cluster = await builtWith(plan, { route: 'see-it-work' });
  assert.deepEqual(buildsIn(cluster), ['etcd-build', 'base-build', 'control-build', 'node-build']);
  await cluster.run({ what: [], route: 'home-server', to: 'storage-provisioner' });
  assert.deepEqual(
    [buildsIn(cluster).slice(4), cluster.refusals],
    [['software-build', 'node-addons-build', 'storage-build'], []],
  );
});

/** Tells `buildAhead` of each step that a test runs, and notes the builds, which last until `finish` is called. */
function watched(route: string) {
  chooseRoute(manifest, paths, route);
  const cluster = new Simulation(manifest, plan);
  const builds: { first: string; signal: AbortSignal; finish(worked: boolean): void }[] = [];
  let tell: (event: object) => void;
  const runner = {
    manifest: () => manifest,
    plan: () => plan,
    cells: () => cluster.core.cells().all(),
    subscribe: (listener: typeof tell) => (tell = listener),
  } as unknown as Runner;
  buildAhead(
    runner,
    paths,
    ([first], signal) => new Promise(finish => builds.push({ first: first!, signal, finish })),
  );
  const runTo = async (step: string, mode = 'run') => {
    tell({ type: 'run.started', step, mode });
    await cluster.run({ what: [], route, to: step });
    tell({ type: 'run.finished' });
  };
  const finish = async (worked: boolean) => {
    builds.at(-1)!.finish(worked);
    await turn();
  };
  return { builds, runTo, finish, begun: () => builds.map(({ first }) => first) };
}

test("the builds run ahead in the book's order, and give way to a chapter's own step", async () => {
  const { builds, runTo, finish, begun } = watched('core');
  await runTo('os-install');
  assert.deepEqual(begun(), []);
  await runTo('etcd-build');
  await runTo('etcd-start');
  await finish(true);
  assert.deepEqual(begun(), ['containerd', 'kubernetes']);
  await runTo('base-build');
  assert.deepEqual(
    builds.map(({ signal }) => signal.aborted),
    [true, true, false],
  );
  await finish(true);
  await finish(true);
  assert.deepEqual(begun().slice(2), ['kubernetes', 'cni-plugins', 'kube-network-policies']);
});

test("the lab's route builds from its first step on", async () => {
  const { runTo, finish, begun } = watched('see-it-work');
  await runTo('tools');
  await finish(true);
  assert.deepEqual(begun(), ['etcd', 'containerd']);
});

test('a build that fails is left to its step', async () => {
  const { runTo, finish, begun } = watched('core');
  await runTo('etcd-build');
  await finish(false);
  await runTo('etcd-start');
  assert.deepEqual(begun(), ['containerd']);
});

test('a check starts no build, and neither does a route that has built everything', async () => {
  for (const [route, mode] of [
    ['see-it-work', 'check'],
    ['home-server', 'run'],
  ] as const) {
    const { runTo, begun } = watched(route);
    await runTo('etcd-start', mode);
    assert.deepEqual(begun(), [], route);
  }
});
