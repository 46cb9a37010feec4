/** `kfs plan remove`: takes machines that are gone for good out of the plan, and out of the cluster. */
import type { Command } from 'commander';
import { KfsError } from '../../../../base/errors.ts';
import { openRunner } from '../../../cluster/open.ts';
import { assertHere } from '../../../journal/handover.ts';
import { editPlan, planDigest, savePlan } from '../../../plan/edit.ts';
import { loadPlan, PlanError, readPlanText } from '../../../plan/load.ts';
import { type Plan, subjectsOf } from '../../../plan/plan.ts';
import { renderState } from '../../../plan/render.ts';
import { inRounds } from '../../../run/rounds.ts';
import type { CellRef } from '../../../run/subjects.ts';
import { BOOK_FOLDER } from '../../../state.ts';
import { type Globals, globals } from '../../context.ts';
import { EXIT } from '../../exit.ts';

const HELP = `
For machines that are gone for good. First switch them off. Then this command removes them from the plan, from
Kubernetes, etcd, and Ceph, and from the settings of the other machines.

To replace a machine, keep its name: write the new MAC address into the plan, and install the machine.

  kfs plan remove n4
  kfs plan remove n4 --plan-only        if the cluster never had this machine`;

/** What takes machines out of the cluster that aren't in the plan. */
const GONE = 'scale-gone';

export function registerRemove(parent: Command): void {
  parent
    .command('remove')
    .description('remove machines that are gone for good from the plan and from the cluster')
    .argument('<machine...>', 'their names')
    .option('--plan-only', 'change the plan, and leave the cluster as it is')
    .addHelpText('after', HELP)
    .action(async (names: string[], flags: { planOnly?: boolean }, command: Command) => {
      const at = globals(command);
      assertHere(at.paths.journal);
      const before = loadPlan(at.paths.plan);
      const seen = readPlanText(at.paths.plan);
      const text = textWithout(seen, at.paths.plan, before, names);
      const inCluster = !flags.planOnly && (await ranSteps(at, names));
      if (inCluster && before.machines.length - new Set(names).size === 1) throw lastOne(names);
      savePlan(at.paths.plan, text, planDigest(seen));
      renderState(loadPlan(at.paths.plan), at.paths, { checkout: BOOK_FOLDER });
      if (!at.json) process.stdout.write(`removed ${names.join(', ')} from the plan\n`);
      if (!inCluster) return;
      const { code, hasLeft } = await leaveCluster(at, before, names);
      process.exitCode = code;
      if (hasLeft) return;
      // The cluster still has the machine, so the same command must be able to go on.
      savePlan(at.paths.plan, seen, planDigest(text));
      renderState(before, at.paths, { checkout: BOOK_FOLDER });
      const stays = `${names.join(', ')} ${names.length > 1 ? 'stay' : 'stays'} in the plan`;
      process.stderr.write(`${stays}. Correct what the step says, then run the same command again.\n`);
    });
}

/** The plan's text without these machines. */
function textWithout(seen: string, file: string, before: Plan, names: string[]): string {
  const known = before.machines.map(({ name }) => name);
  const unknown = names.find(name => !known.includes(name));
  if (unknown !== undefined)
    throw new KfsError('usage', `the plan has no machine ${unknown}`, { next: `it has ${known.join(', ')}` });
  const [first] = subjectsOf(before, 'first');
  if (first !== undefined && names.includes(first))
    throw new KfsError('refused', `${first} is the first machine, which looks after the others`, {
      next: 'replace it under the same name: write the new MAC address into the plan, and install the machine',
    });
  const edits = names.map(removeMachine => ({ removeMachine }));
  const edited = editPlan(seen, edits, file);
  if (!edited.plan) throw new PlanError(file, edited.issues);
  return edited.text;
}

/** etcd and Ceph need the others' consent to every change; a single machine that is left can't have it. */
const lastOne = (names: string[]): KfsError =>
  new KfsError('refused', `without ${names.join(' and ')}, the cluster would have a single machine`, {
    next: 'replace machines under the same names: write the new MAC addresses into the plan, and install them',
  });

/** A machine on which no step ever ran isn't in the cluster. */
async function ranSteps(at: Globals, names: string[]): Promise<boolean> {
  const runner = await openRunner(at);
  try {
    return runner.cells().some(({ subject, status }) => names.includes(subject) && status !== 'todo');
  } finally {
    await runner.close();
  }
}

async function leaveCluster(
  at: Globals,
  before: Plan,
  names: string[],
): Promise<{ code: number; hasLeft: boolean }> {
  const [runner, { runSeries }] = await Promise.all([openRunner(at), import('../run.ts')]);
  try {
    const left = runner.leaving(before);
    const run = (what: string[], cells?: CellRef[]) =>
      runSeries(runner, { what, ...(cells && { cells }) }, { mode: 'run' }, {}, at);
    let code = await run([GONE]);
    if (code !== EXIT.ok) return { code, hasLeft: false };
    await runner.forget(names);
    await inRounds(left, async cells => {
      code = await run([], cells);
      return code === EXIT.ok;
    });
    return { code, hasLeft: true };
  } finally {
    await runner.close();
  }
}
