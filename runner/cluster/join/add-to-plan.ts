/** Puts machines at the end of the plan: what is not said of them follows from those that are there. */
import { assertHere } from '../../journal/handover.ts';
import type { WrittenMachine } from '../../plan/answers.ts';
import { editPlan, planDigest, savePlan } from '../../plan/edit.ts';
import { loadPlan, PlanError, readPlanText } from '../../plan/load.ts';
import { nextMachines } from '../../plan/next-machines.ts';
import { renderState } from '../../plan/render.ts';
import type { StatePaths } from '../../state.ts';
import { BOOK_FOLDER } from '../../state.ts';

export function addToPlan(paths: StatePaths, given: Partial<WrittenMachine>[]): WrittenMachine[] {
  assertHere(paths.journal);
  const joining = nextMachines(loadPlan(paths.plan), given);
  const text = readPlanText(paths.plan);
  const edits = joining.map(machine => ({ addMachine: { ...machine } }));
  const edited = editPlan(text, edits, paths.plan);
  if (!edited.plan) throw new PlanError(paths.plan, edited.issues);
  savePlan(paths.plan, edited.text, planDigest(text));
  renderState(edited.plan, paths, { checkout: BOOK_FOLDER });
  return joining;
}
