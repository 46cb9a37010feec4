/** From the end of every chapter of the real book, joining is never refused and proves what `kfs run` would. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertNone } from '../../base/testing/assert-none.ts';
import { keyOf } from '../../runner/run/cells/subjects.ts';
import type { Plan, Role } from '../plan/plan.ts';
import { edition, manifest, onAll, stepsIn } from '../testing/book.ts';
import { ALL, alerts, applications, backup, testPlan, WORKER } from '../testing/plan.ts';
import { Simulation } from '../testing/simulation.ts';

const chapters = manifest.chapters.map(({ slug }) => slug);
const FIRST = chapters.indexOf('one-machine/node');

/** With the fields that the chapters on DHCP, backups, alerts, and applications need. */
function planOf(...roles: Role[][]): Plan {
  const plan = testPlan(...roles);
  return {
    ...plan,
    ...{ backup, alerts, applications },
    network: { ...plan.network, devices: '10.77.0.100-10.77.0.200' },
  };
}
const [one, three, four] = [planOf(ALL), planOf(ALL, ALL, ALL), planOf(ALL, ALL, ALL, WORKER)];
const MEMBERS = ['n1', 'n2', 'n3'];

const CHANGES: (readonly [name: string, from: Plan, to: Plan, joining: string[], off?: string[]])[] = [
  ['one machine grows to three', one, three, ['n2', 'n3']],
  ['one machine gets two workers', one, planOf(ALL, WORKER, ['node']), ['n2', 'n3']],
  ['three machines get a worker', three, four, ['n4']],
  ['a worker is removed', four, three, []],
];
for (const name of MEMBERS) {
  CHANGES.push([`a blank machine replaces ${name}`, three, three, [name]]);
  CHANGES.push([`a worker joins while ${name} is off`, three, four, ['n4'], [name]]);
}

/** The cluster at the end of each chapter that has steps for the plan, with the chapters that are done then. */
async function chapterEnds(plan: Plan) {
  const cluster = new Simulation(manifest, plan);
  const done: string[] = [];
  const ends = [];
  for (const [index, chapter] of chapters.entries()) {
    if ((await cluster.run({ what: [], from: chapter, to: chapter, drills: true })).length === 0) continue;
    done.push(chapter);
    if (index >= FIRST) ends.push({ chapter, done: [...done], cluster: cluster.under(plan) });
  }
  assert.deepEqual(cluster.refusals, []);
  assert.ok(FIRST > 0 && ends.length > 2);
  return ends;
}
const ENDS = new Map(
  await Promise.all([one, three, four].map(async plan => [plan, await chapterEnds(plan)] as const)),
);

/** Without drills, lessons, migrations, and the stick. */
const proven = ({ core }: Simulation): string[] =>
  core
    .cells()
    .all()
    .flatMap(cell => {
      const { drill, lesson, byHand } = core.step(cell.step);
      return cell.status !== 'done' || drill || lesson || byHand ? [] : [keyOf(cell)];
    });

const scaleOut = manifest.chapters.find(({ slug }) => slug === 'many-machines/scale-out')!.steps;
const RESERVES = scaleOut.slice(0, scaleOut.indexOf('scale-single'));

function assertSurvives(cluster: Simulation): void {
  const cells = proven(cluster);
  for (const cell of [...onAll('scale-keepalived'), 'scale-copies n1', 'scale-spread workstation'])
    assert.ok(cells.includes(cell), cell);
}

/** Several changes have the same run to compare with. */
const references = new Map<string, Simulation>();
async function ranOnce(key: string, cluster: Simulation, what: string[]): Promise<Simulation> {
  if (!references.has(key)) {
    await cluster.run({ what });
    references.set(key, cluster);
  }
  return references.get(key)!;
}

for (const [name, from, to, joining, off] of CHANGES)
  for (const { chapter, done, cluster } of ENDS.get(from)!)
    test(`after ${chapter}, ${name}`, async () => {
      const joined = cluster.under(to);
      if (from === to) joined.blank(joining[0]!);
      const before = joined.under(to);
      assert.equal(await joined.join(joining, off), undefined);
      if (off) assert.equal(await joined.join([]), undefined);
      const survives = [three, four].includes(to) && done.includes('one-machine/storage');
      const key = JSON.stringify([chapter, from, to, joining]);
      const byRun = await ranOnce(key, before, survives ? [...done, ...RESERVES] : done);
      if (survives) assertSurvives(joined);
      assert.deepEqual([...joined.refusals, ...byRun.refusals], []);
      assert.deepEqual(proven(joined), proven(byRun));
      assertNone(stepsIn(joined.ran), ({ drill, lesson }) => drill || lesson);
    });

const afterProof = () => ENDS.get(one)!.find(({ chapter }) => chapter === 'one-machine/proof')!.cluster;

test('machines that come one after the other, or were stuck halfway, end like those that come together', async () => {
  const together = afterProof().under(three);
  const [apart, stuck] = [together.under(three), together.under(three)];
  await together.join(['n2', 'n3']);
  await stuck.run({ what: [], to: 'etcd-client' });
  assert.deepEqual(
    [await apart.join(['n3']), await apart.join(['n2']), await stuck.join(['n2', 'n3'])],
    [undefined, undefined, undefined],
  );
  for (const other of [apart, stuck])
    assert.deepEqual([other.refusals, proven(other)], [[], proven(together)]);
});

test("the third control machine finishes the job, even if a planned worker hasn't come", async () => {
  const cluster = afterProof().under(four);
  assert.equal(await cluster.join(['n2']), undefined);
  assert.ok(!cluster.ran.includes('scale-address-free n1'));
  assert.equal(await cluster.join(['n3']), undefined);
  assertSurvives(cluster);
  assert.equal(await cluster.join(['n4']), undefined);
  assert.deepEqual(cluster.refusals, []);
});

test('a join repeats what it needs of a newer edition, but restarts no member for that', async () => {
  const harmless = afterProof().under(three, edition(['etcd-snapshot']));
  assert.equal(await harmless.join(['n2', 'n3']), undefined);
  assert.ok(harmless.ran.includes('etcd-snapshot n1'));

  const restarting = afterProof().under(three, edition(['etcd-start']));
  const obstacle = await restarting.join(['n2', 'n3']);
  assert.equal(obstacle?.kind, 'stuck');
  assert.match(obstacle.reason, /needs `etcd-start` on n1, which is stale.*kfs run --stale/);
  await restarting.run({ what: [], stale: true, to: 'one-machine/etcd' });
  assert.equal(await restarting.join(['n2', 'n3']), undefined);
  assert.deepEqual([...harmless.refusals, ...restarting.refusals], []);
});

test('a join installs no other version on a member', async () => {
  const cluster = afterProof().under({ ...three, versions: { etcd: '9.9.9' } });
  assert.equal((await cluster.join(['n2', 'n3']))?.kind, 'stuck');
  assert.ok(!cluster.ran.includes('etcd-programs n1'));
});

test('on real machines, the whole book runs without a drill', async () => {
  const cluster = new Simulation(manifest, three);
  const steps = (await cluster.run({ what: [] })).map(({ step }) => cluster.core.step(step));
  assert.deepEqual(cluster.refusals, []);
  assertNone(steps, ({ drill, reboots, installs }) => drill || (reboots && !installs));
});
