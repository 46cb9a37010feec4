import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertNone } from '../../base/testing/assert-none.ts';
import { stepById } from '../../runner/book/compile.ts';
import { keyOf } from '../../runner/run/cells/subjects.ts';
import { unsaved } from '../operate/procedure/run.ts';
import { operatorOf } from '../operate/procedure/testing/operator.ts';
import { upgradePrograms } from '../operate/upgrade/programs.ts';
import { workOf } from '../operate/upgrade/work.ts';
import { builtWith, manifest, onAll } from '../testing/book.ts';
import { ALL, testPlan } from '../testing/plan.ts';
import type { Simulation } from '../testing/simulation.ts';
import { MIGRATES_BEFORE } from './steps.ts';

const [three, four] = [testPlan(ALL, ALL, ALL), testPlan(ALL, ALL, ALL, ALL)];
const migrations = manifest.steps.filter(({ undoes }) => undoes);
const isMigration = (cell: string) => cell.split(' ')[0]! in MIGRATES_BEFORE;

/** Built by a book that also had the steps `former`, and another text for `scale-spread`. */
async function builtEarlier(...former: string[]): Promise<Simulation> {
  const steps = manifest.steps.flatMap(step => {
    if (step.id !== 'scale-spread') return step.undoes ? [] : step;
    return [
      ...former.map(id => ({ ...stepById(manifest, 'scale-blocklist'), id })),
      { ...step, digest: 'earlier' },
    ];
  });
  return builtWith(three, { to: 'scale-single' }, { ...manifest, steps });
}

const workOn = ({ core }: Simulation) => workOf(core.book, core.cells(), [], true);
const [older, newer] = [await builtEarlier('scale-failover', 'scale-block-driver'), await builtEarlier()];

test('each migration has its place in an upgrade, and undoes only steps that the book no longer has', () => {
  assert.deepEqual(
    migrations.map(({ id }) => id),
    Object.keys(MIGRATES_BEFORE),
  );
  const undone = migrations.flatMap(({ undoes }) => undoes);
  assertNone(manifest.steps, ({ id }) => undone.includes(id));
});

test('an upgrade migrates a cluster once, in order, and before the steps that stand on it', async () => {
  const cluster = older.under(three, manifest);
  const upgrade = { changes: [], back: false, work: workOn(cluster) };
  assert.equal(await upgradePrograms(operatorOf(cluster), unsaved(), upgrade, () => {}).run(), undefined);
  assert.deepEqual(cluster.refusals, []);
  assert.deepEqual(
    cluster.ran.filter(cell => isMigration(cell) || cell.startsWith('scale-spread ')),
    [
      ...['storage-older-volumes', 'scale-defaults-control', 'scale-defaults-machines'].flatMap(id =>
        onAll(id),
      ),
      'scale-defaults-cluster workstation',
      'scale-spread workstation',
    ],
  );
  assert.deepEqual(workOn(cluster).map(keyOf), []);
});

test('it does so also if no other step is stale anymore', async () => {
  const cluster = older.under(three, manifest);
  await cluster.run({ what: [], stale: true });
  assert.deepEqual([...new Set(workOn(cluster).map(({ step }) => step))], Object.keys(MIGRATES_BEFORE));
});

test('a node that joins such a cluster gets the script for its volumes, and no other migration', async () => {
  const cluster = older.under(three, manifest);
  await cluster.run({ what: [], stale: true });
  const grown = cluster.under(four);
  await grown.join(['n4']);
  assert.deepEqual(grown.refusals, []);
  assert.deepEqual(grown.ran.filter(isMigration), ['storage-older-volumes n4']);
});

test('on any other cluster, a migration runs only by its own name', async () => {
  const cluster = newer.under(four, manifest);
  assert.deepEqual(workOn(cluster).map(keyOf).filter(isMigration), []);
  await cluster.join(['n4']);
  await cluster.run({ what: ['appendices'] });
  assert.deepEqual(cluster.ran.filter(isMigration), []);
  await cluster.run({ what: ['storage-older-volumes'], subjects: ['n1'] });
  assert.deepEqual(cluster.ran.filter(isMigration), ['storage-older-volumes n1']);
});
