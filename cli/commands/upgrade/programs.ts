/** `kfs upgrade` and `kfs upgrade --back`. */

import { openOrAttach } from '../../../cluster/operate/open.ts';
import { decidePrograms } from '../../../cluster/operate/upgrade/decide.ts';
import { impactText } from '../../../cluster/operate/upgrade/impact.ts';
import { drains, type Upgrade } from '../../../cluster/operate/upgrade/programs.ts';
import { type Change, changeInWords } from '../../../cluster/operate/upgrade/versions.ts';
import { adviceOnBackup } from '../../../cluster/pki/unsaved.ts';
import type { Plan } from '../../../cluster/plan/plan.ts';
import { compileBook } from '../../../runner/book/compile.ts';
import type { Manifest } from '../../../runner/book/manifest.ts';
import { type Globals, teller } from '../../context.ts';
import { assertFinished, operate } from '../../procedure.ts';
import { printResult } from '../../terminal/result.ts';
import { announce, type UpgradeFlags } from './show.ts';

export async function programs(context: Globals, flags: UpgradeFlags): Promise<void> {
  const { back = false } = flags;
  const manifest = await compileBook(context.book);
  const decision = decidePrograms(context.paths, manifest, back);
  if (!decision)
    return printResult(context, { procedure: 'upgrade', done: true, changes: [] }, nothingToDo(back));
  const { plan, upgrade, staying } = decision;
  const { changes } = upgrade;
  if (back && !flags.dryRun) {
    // The runner must open with the new plan. If it can't open at all, the plan stays as it is.
    await (await openOrAttach(context)).close();
    decision.savePlan();
  }
  await operate(context, { ...flags, upgrades: true }, async operator => {
    const stage = decision.stage(operator);
    const lines = inWords(manifest, plan, upgrade, staying);
    announce(context, flags, { changes, drains: drains(upgrade) }, lines, stage);
    if (flags.dryRun) return;
    assertFinished(await stage.run(), back ? 'the rollback' : 'the upgrade');
    const hint = back ? 'Your plan now pins them' : 'To roll back: kfs upgrade --back';
    const done = changes.length > 0 ? `the cluster has these versions. ${hint}` : 'the cluster is up to date';
    printResult(context, { procedure: 'upgrade', done: true, changes }, done);
    const advice = adviceOnBackup(context.paths);
    if (advice) teller(context)(advice);
  });
}

const nothingToDo = (back: boolean): string =>
  back
    ? 'the cluster already has the versions from before the last upgrade'
    : 'the components are up to date. For the operating system: kfs upgrade --os';

function inWords(manifest: Manifest, plan: Plan, upgrade: Upgrade, staying: Change[]): string[] {
  const nodes = plan.machines.filter(({ roles }) => roles.includes('node')).length;
  const pods =
    nodes > 1
      ? 'The nodes are drained one at a time: each pod moves, and loses its emptyDir volumes.'
      : "The only node isn't drained. Its containers may restart.";
  return [
    ...upgrade.changes.map(changeInWords),
    ...staying.map(
      ({ component, from }) => `${component} stays at ${from}: its minor version can't be rolled back.`,
    ),
    impactText(manifest, upgrade.work, upgrade.work).trimEnd(),
    drains(upgrade) ? pods : 'The pods keep running, unless their own image changes.',
  ];
}
