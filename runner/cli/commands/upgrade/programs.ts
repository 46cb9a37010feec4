/** `kfs upgrade` and `kfs upgrade --back`. */
import { compileBook } from '../../../book/compile.ts';
import type { Manifest } from '../../../book/manifest.ts';
import { openOrAttach } from '../../../cluster/open.ts';
import { ProcedureProgress } from '../../../cluster/procedure/progress.ts';
import { impactText } from '../../../cluster/upgrade/impact.ts';
import { drains, type Upgrade, upgradePrograms } from '../../../cluster/upgrade/programs.ts';
import {
  assertNoSkip,
  assertWayDown,
  type Change,
  changeInWords,
  changesTo,
  installedVersions,
} from '../../../cluster/upgrade/versions.ts';
import {
  begun,
  mayBeRunning,
  planWith,
  readLastUpgrade,
  versionsBefore,
  writeLastUpgrade,
} from '../../../cluster/upgrade/way-back.ts';
import { workOf } from '../../../cluster/upgrade/work.ts';
import { assertHere } from '../../../journal/handover.ts';
import { planDigest, savePlan } from '../../../plan/edit.ts';
import { loadPlan, readPlanText } from '../../../plan/load.ts';
import type { Plan } from '../../../plan/plan.ts';
import { withCells } from '../../../run/cells/read-cells.ts';
import type { Globals } from '../../context.ts';
import { assertFinished, operate, printLine } from '../../procedure.ts';
import { announce, type UpgradeFlags } from './show.ts';

export async function programs(context: Globals, flags: UpgradeFlags): Promise<void> {
  const { paths } = context;
  const { back = false } = flags;
  assertHere(paths.journal);
  const manifest = await compileBook(context.book);
  const { plan, upgrade, last, staying, save } = decide(context, manifest, back);
  const progress = new ProcedureProgress(paths, 'upgrade');
  const { changes, work } = upgrade;
  if (changes.length + work.length === 0 && progress.about === undefined)
    return printLine(context, { procedure: 'upgrade', done: true, changes }, nothingToDo(back));
  progress.begin(JSON.stringify([back, plan.versions]));
  const noted = back && last ? { ...last, finished: false } : begun(last, changes);
  const note = (finished: boolean) => changes.length > 0 && writeLastUpgrade(paths, { ...noted, finished });
  if (back && !flags.dryRun) {
    // The runner must open with the new plan. If it can't open at all, the plan stays as it is.
    await (await openOrAttach(context)).close();
    save();
  }
  await operate(context, flags, async operator => {
    const stage = upgradePrograms(operator, progress, upgrade, () => note(false));
    announce(
      context,
      flags,
      { changes, drains: drains(upgrade) },
      inWords(manifest, plan, upgrade, staying),
      stage,
    );
    if (flags.dryRun) return;
    assertFinished(await stage.run(), back ? 'the way back' : 'the upgrade');
    note(true);
    progress.finish();
    const hint = back ? 'Your plan now asks for them' : 'To go back: kfs upgrade --back';
    const done = changes.length > 0 ? `the cluster has these versions. ${hint}` : 'the cluster is up to date';
    printLine(context, { procedure: 'upgrade', done: true, changes }, done);
  });
}

const nothingToDo = (back: boolean): string =>
  back
    ? 'the cluster already has the versions from before the last upgrade'
    : 'the programs are up to date. For the operating system: kfs upgrade --os';

/** Throws the refusals. The way back needs another plan, which only `save` writes. */
function decide({ paths }: Globals, manifest: Manifest, back: boolean) {
  const text = readPlanText(paths.plan);
  const now = loadPlan(paths.plan);
  const last = readLastUpgrade(paths);
  const installed = withCells({ manifest, plan: now, paths }, (cells, book) =>
    installedVersions(book, cells),
  );
  const way = back ? versionsBefore(last, installed) : undefined;
  const { plan, text: edited } = way ? planWith(text, way.before, paths.plan) : { plan: now, text };
  const changes = changesTo(plan.versions, mayBeRunning(installed, last)).filter(
    ({ component }) => !way?.staying.some(one => one.component === component),
  );
  assertNoSkip(changes);
  assertWayDown(changesTo(plan.versions, installed));
  const work = withCells({ manifest, plan, paths }, (cells, book) => workOf(book, cells, changes));
  const save = () => edited !== text && savePlan(paths.plan, edited, planDigest(text));
  return { plan, upgrade: { changes, work, back }, last, staying: way?.staying ?? [], save };
}

function inWords(manifest: Manifest, plan: Plan, upgrade: Upgrade, staying: Change[]): string[] {
  const nodes = plan.machines.filter(({ roles }) => roles.includes('node')).length;
  const pods =
    nodes > 1
      ? 'One node after the other is drained: each pod moves, and loses its emptyDir volumes.'
      : "The only node isn't drained. Its containers may restart.";
  return [
    ...upgrade.changes.map(changeInWords),
    ...staying.map(
      ({ component, from }) => `${component} stays at ${from}: its minor version has no way back.`,
    ),
    impactText(manifest, upgrade.work, upgrade.work).trimEnd(),
    drains(upgrade) ? pods : 'The pods keep running, unless their own image changes.',
  ];
}
