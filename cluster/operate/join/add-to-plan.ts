/** Puts machines at the end of the plan: what is not said of them follows from those that are there. */
import { assertHere } from '../../../runner/journal/handover.ts';
import type { StatePaths } from '../../../runner/state.ts';
import type { WrittenMachine } from '../../plan/answers.ts';
import { planDigest, savePlan } from '../../plan/edit.ts';
import { editMachines } from '../../plan/edit-machines.ts';
import { loadPlan, readPlanText } from '../../plan/load.ts';
import { withPlanLock } from '../../plan/lock.ts';
import { nextMachines } from '../../plan/next-machines.ts';
import { renderState } from '../../plan/render.ts';

export function addToPlan(paths: StatePaths, given: Partial<WrittenMachine>[]): WrittenMachine[] {
  return withPlanLock(paths.plan, () => {
    assertHere(paths.journal);
    const text = readPlanText(paths.plan);
    const joining = nextMachines(loadPlan(paths.plan), given);
    const edits = joining.map(machine => ({ addMachine: { ...machine } }));
    const edited = editMachines(text, edits, paths.plan);
    savePlan(paths.plan, edited.text, planDigest(text));
    renderState(edited.plan, paths);
    return joining;
  });
}
