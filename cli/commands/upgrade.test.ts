import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { execa } from 'execa';
import { operatorOf } from '../../cluster/operate/procedure/testing/operator.ts';
import { decidePrograms } from '../../cluster/operate/upgrade/decide.ts';
import { readLastUpgrade, writeLastUpgrade } from '../../cluster/operate/upgrade/way-back.ts';
import { loadPlan } from '../../cluster/plan/load.ts';
import { ONE } from '../../cluster/plan/testing/plans.ts';
import { VERSIONS } from '../../cluster/plan/versions.ts';
import { Simulation } from '../../cluster/testing/simulation.ts';
import { compileBook } from '../../runner/book/compile.ts';
import { openJournal } from '../../runner/journal/journal.ts';
import { CHECKOUT, statePaths } from '../../runner/state.ts';
import { testFolder } from '../../software/testing/folder.ts';

const manifest = await compileBook(CHECKOUT);
const PLAN = `${ONE}ssh: { config: nowhere }\n`;
const CHANGE = { component: 'kubernetes', from: '1.36.8', to: VERSIONS.kubernetes };

/** The journal has a node with this Kubernetes, and the plan follows the book. */
async function builtWith(t: TestContext, kubernetes: string) {
  const paths = statePaths(testFolder(t));
  writeFileSync(join(paths.root, 'nowhere'), 'ProxyCommand false\n');
  writeFileSync(paths.plan, PLAN);
  const plan = loadPlan(paths.plan);
  const cluster = new Simulation(manifest, { ...plan, versions: { ...plan.versions, kubernetes } });
  await cluster.run({ what: [], to: 'node-by-name' });
  const journal = openJournal(paths);
  for (const { event } of cluster.core.journal.events())
    journal.append(JSON.parse(JSON.stringify(event).replaceAll('/nowhere', paths.root)));
  journal.close();
  const upgrade = (...flags: string[]) =>
    execa(join(CHECKOUT, 'kfs'), ['--state', paths.root, 'upgrade', ...flags], { reject: false });
  return { paths, upgrade, operator: operatorOf(cluster.under(plan)) };
}

test('a dry run lists the stages, and the operating system waits for the programs', async t => {
  const { paths, upgrade } = await builtWith(t, CHANGE.from);
  assert.match(
    (await upgrade('--dry-run')).stdout,
    /1\.36\.8.*save etcd:.*at a time:.*node-kubelet +n1.*Nothing ran/s,
  );
  assert.equal(readLastUpgrade(paths), undefined);
  assert.match((await upgrade('--os')).stderr, /must be upgraded first/);
});

test('the way back is noted after the tests, and as finished only at the end', async t => {
  const { paths, operator } = await builtWith(t, CHANGE.from);
  const notes = [];
  for (const failing of ['upgrade-well', 'upgrade-drain', undefined]) {
    operator.failing = failing;
    await decidePrograms(paths, manifest, false)!.stage(operator).run();
    notes.push(readLastUpgrade(paths));
  }
  assert.deepEqual(notes, [undefined, ...[false, true].map(finished => ({ changes: [CHANGE], finished }))]);
});

test('the dry run of the way back leaves the plan as it is', async t => {
  const { paths, upgrade } = await builtWith(t, CHANGE.to);
  assert.throws(() => decidePrograms(paths, manifest, true), /nothing to roll back/);
  writeLastUpgrade(paths, { changes: [CHANGE], finished: true });
  assert.match((await upgrade('--back', '--dry-run')).stdout, /the controllers:.*upgrade-managers-back/s);
  assert.equal(readFileSync(paths.plan, 'utf8'), PLAN);
  decidePrograms(paths, manifest, true)!.savePlan();
  assert.equal(loadPlan(paths.plan).versions.kubernetes, CHANGE.from);
});
