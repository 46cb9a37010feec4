/** Which step a reader pastes for which machine, by the rules of the page *Running the steps by hand*. Pure. */

import { againForNewMachines } from '../../cluster/plan/growth.ts';
import type { Plan } from '../../cluster/plan/plan.ts';
import type { Step } from '../../runner/book/manifest.ts';
import { subjectsOfStep } from '../../runner/run/cells/subjects.ts';

export interface Paste {
  step: Step;
  subject: string;
}

/** Of several ways, the reader takes the first that was run by us. */
export function pastesOf(steps: Step[], plan: Plan): Paste[] {
  const usual = steps.filter(
    step => !step.asked && !step.undoes && !step.unless && !(step.either && step.notRun),
  );
  return usual
    .filter(step => !step.either || usual.find(({ either }) => either === step.either) === step)
    .flatMap(step => subjectsOfStep(step, plan).map(subject => ({ step, subject })));
}

/** The second time through the same steps, after machines were added to the plan. */
export const pastesAfterAdding = (steps: Step[], before: Plan, now: Plan): Paste[] =>
  pastesOf(steps, now).filter(
    ({ step, subject }) => againForNewMachines(step) || !subjectsOfStep(step, before).includes(subject),
  );
