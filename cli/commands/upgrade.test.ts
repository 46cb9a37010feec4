import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { type TestContext, test } from 'node:test';
import { operatorOf } from '../../cluster/operate/procedure/testing/operator.ts';
import { decidePrograms } from '../../cluster/operate/upgrade/decide.ts';
import { readLastUpgrade, writeLastUpgrade } from '../../cluster/operate/upgrade/way-back.ts';
import { loadPlan } from '../../cluster/plan/load.ts';
import { VERSIONS } from '../../cluster/plan/versions.ts';
import { builtWith, manifest } from '../../cluster/testing/book.ts';
import { kfsIn } from '../../cluster/testing/kfs.ts';
import { unreachableState } from '../../cluster/testing/plan.ts';
import { openJournal } from '../../runner/journal/journal.ts';

const CHANGE = { component: 'kubernetes', from: '1.36.8', to: VERSIONS.kubernetes };

/** The journal has a node with this Kubernetes, and the plan follows the book. */
async function withNode(t: TestContext, kubernetes: string) {
  const paths = unreachableState(t);
  const plan = loadPlan(paths.plan);
  const cluster = await builtWith(
    { ...plan, versions: { ...plan.versions, kubernetes } },
    { to: 'node-by-name' },
  );
  const journal = openJournal(paths);
  for (const { event } of cluster.core.journal.events())
    journal.append(JSON.parse(JSON.stringify(event).replaceAll('/nowhere', paths.root)));
  journal.close();
  const upgrade = (...flags: string[]) => kfsIn(paths.root)('upgrade', ...flags);
  return { paths, upgrade, operator: operatorOf(cluster.under(plan)) };
}

test('a dry run lists the stages, and the operating system waits for the programs', async t => {
  const { paths, upgrade } = await withNode(t, CHANGE.from);
  assert.match(
    upgrade('--dry-run').stdout,
    /1\.36\.8.*save etcd:.*at a time:.*node-kubelet +n1.*Nothing ran/s,
  );
  assert.equal(readLastUpgrade(paths), undefined);
  assert.match(upgrade('--os').stderr, /must be upgraded first/);
});

test('the way back is noted after the tests, and as finished only at the end', async t => {
  const { paths, operator } = await withNode(t, CHANGE.from);
  const notes = [];
  for (const failing of ['upgrade-well', 'upgrade-drain', undefined]) {
    operator.failing = failing;
    await decidePrograms(paths, manifest, false)!.stage(operator).run();
    notes.push(readLastUpgrade(paths));
  }
  assert.deepEqual(notes, [undefined, ...[false, true].map(finished => ({ changes: [CHANGE], finished }))]);
});

test('the dry run of the way back leaves the plan as it is', async t => {
  const { paths, upgrade } = await withNode(t, CHANGE.to);
  const text = readFileSync(paths.plan, 'utf8');
  assert.throws(() => decidePrograms(paths, manifest, true), /nothing to roll back/);
  writeLastUpgrade(paths, { changes: [CHANGE], finished: true });
  assert.match(upgrade('--back', '--dry-run').stdout, /the controllers:.*upgrade-managers-back/s);
  assert.equal(readFileSync(paths.plan, 'utf8'), text);
  decidePrograms(paths, manifest, true)!.savePlan();
  assert.equal(loadPlan(paths.plan).versions.kubernetes, CHANGE.from);
});
