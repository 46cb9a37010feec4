/** What an upgrade refuses, what it has to do, and when it notes its way back. Deciding writes nothing. */

import { KfsError, notAmong } from '../../../base/errors.ts';
import type { Manifest } from '../../../runner/book/manifest.ts';
import { assertHere } from '../../../runner/journal/handover.ts';
import { machineNamed } from '../../../runner/machine/named.ts';
import { withCells } from '../../../runner/run/cells/read-cells.ts';
import type { StatePaths } from '../../../runner/state.ts';
import { planDigest, savePlan } from '../../plan/edit.ts';
import { CLUSTER_RULES } from '../../plan/for-runner.ts';
import { loadPlan, readPlanText } from '../../plan/load.ts';
import type { Plan } from '../../plan/plan.ts';
import { ProcedureProgress } from '../procedure/progress.ts';
import type { Operator } from '../procedure/run.ts';
import { action, inOrder } from '../procedure/stages.ts';
import { imageToLeave, isDue, upgradeOs } from './os.ts';
import { upgradePrograms } from './programs.ts';
import { assertDecided, assertFits, assertRecent, lookAtRoot, readImage } from './roots.ts';
import { assertNoSkip, assertWayDown, changesTo, installedVersions } from './versions.ts';
import * as wayBack from './way-back.ts';
import { copiesOf, workOf } from './work.ts';

/** Undefined if nothing is to do. The way back needs another plan, so call `savePlan` before the runner opens. */
export function decidePrograms(paths: StatePaths, manifest: Manifest, back: boolean) {
  assertHere(paths.journal);
  const text = readPlanText(paths.plan);
  const now = loadPlan(paths.plan);
  const last = wayBack.readLastUpgrade(paths);
  const installed = withCells({ rules: CLUSTER_RULES, manifest, plan: now, paths }, (cells, book) =>
    installedVersions(book, cells),
  );
  const way = back ? wayBack.versionsBefore(last, installed) : undefined;
  const { plan, text: edited } = way ? wayBack.planWith(text, way.before, paths.plan) : { plan: now, text };
  const staying = way?.staying ?? [];
  const changes = changesTo(plan.versions, wayBack.mayBeRunning(installed, last)).filter(
    ({ component }) => !staying.some(one => one.component === component),
  );
  assertNoSkip(changes);
  assertWayDown(changesTo(plan.versions, installed));
  const work = withCells({ rules: CLUSTER_RULES, manifest, plan, paths }, (cells, book) =>
    workOf(book, cells, changes, !back),
  );
  const progress = new ProcedureProgress(paths, 'upgrade');
  if (changes.length + work.length === 0 && progress.about === undefined) return undefined;
  progress.begin(JSON.stringify([back, plan.versions]));
  const upgrade = { changes, work, back };
  const noted = back && last ? last : wayBack.begun(last, changes);
  const note = (finished: boolean) => {
    if (changes.length > 0) wayBack.writeLastUpgrade(paths, { ...noted, finished });
  };
  const stage = (operator: Operator) =>
    inOrder(
      upgradePrograms(operator, progress, upgrade, () => note(false)),
      action(() => note(true)),
      action(() => progress.finish()),
    );
  const save = () => edited !== text && savePlan(paths.plan, edited, planDigest(text));
  return { plan, upgrade, staying, stage, savePlan: save };
}

/** Undefined if nothing is to do. `on` names some of the machines. */
export async function decideOs(paths: StatePaths, manifest: Manifest, back: boolean, on?: string[]) {
  const plan = loadPlan(paths.plan);
  const { copies, stale } = withCells({ rules: CLUSTER_RULES, manifest, plan, paths }, (cells, book) => ({
    copies: back || on ? undefined : copiesOf(book, cells),
    stale: workOf(book, cells, []),
  }));
  if (!back && (stale.length > 0 || wayBack.readLastUpgrade(paths)?.finished === false))
    throw new KfsError('refused', "the components aren't up to date, and must be upgraded first", {
      next: 'kfs upgrade',
    });
  const mirror = readImage(paths.mirror);
  const look = async (name: string) => {
    const machine = machineNamed(name, paths);
    const root = await lookAtRoot(machine).finally(() => machine.close());
    assertDecided(root);
    return root;
  };
  const roots = await Promise.all(chosen(plan, on).map(look));
  const image = back ? imageToLeave(roots, mirror, wayBack.readLastImage(paths)) : mirror;
  const due = roots.filter(root => isDue(root, { image, back }));
  for (const root of due) assertFits(root, image);
  const progress = new ProcedureProgress(paths, 'upgrade-os');
  // An interrupted upgrade may have left a node drained, so it ends with the image that it began with.
  if (!back && progress.about !== `false ${image.digest}`) assertRecent(paths.mirror);
  if (due.length === 0 && progress.about === undefined) return undefined;
  progress.begin(`${back} ${image.digest}`);
  const kept = () => back || wayBack.writeLastImage(paths, image.digest);
  const stage = (operator: Operator) =>
    inOrder(
      upgradeOs(operator, progress, { image, roots, back, look, kept, copies }),
      action(() => progress.finish()),
    );
  return { plan, due, image, stage };
}

function chosen({ machines }: Plan, on: string[] | undefined): string[] {
  const names = machines.map(({ name }) => name);
  const unknown = on?.find(name => !names.includes(name));
  if (unknown === undefined) return names.filter(name => on?.includes(name) ?? true);
  throw notAmong(`the plan has no machine ${unknown}`, names);
}
