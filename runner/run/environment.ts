/** What a step sees, and which of it the journal keeps. */

import type { Step } from '../book/manifest.ts';
import type { Plan } from '../plan.ts';
import type { PlanRules } from '../plan-rules.ts';
import type { StatePaths } from '../state.ts';
import type { Inputs } from './cells/derive.ts';
import { hostOf } from './cells/subjects.ts';

interface Planned {
  plan: Plan | null;
  rules: PlanRules;
}

export function environmentOf(
  { plan, rules }: Planned,
  paths: StatePaths,
  step: Pick<Step, 'on'>,
  subject: string,
): Record<string, string> {
  const on = hostOf(step, subject) === 'workstation' ? 'workstation' : 'machine';
  return rules.environment(plan, paths, subject, on);
}

/** For many cells at once: each environment is made once, because that reads the pins of all builds. */
export function environmentsOf(planned: Planned, paths: StatePaths) {
  const made = new Map<string, Record<string, string>>();
  return (step: Pick<Step, 'on'>, subject: string): Record<string, string> => {
    const key = `${hostOf(step, subject)} ${subject}`;
    return made.get(key) ?? made.set(key, environmentOf(planned, paths, step, subject)).get(key)!;
  };
}

/** The values of the variables that a step uses. */
export function inputsOf(planned: Planned, paths: StatePaths): Inputs {
  const environment = environmentsOf(planned, paths);
  return (step, subject) => usedBy(step, environment(step, subject));
}

/** Those of an environment's variables that the step uses and that are set. */
export function usedBy(step: Pick<Step, 'variables'>, env: Record<string, string>): Record<string, string> {
  const used: Record<string, string> = {};
  for (const name of step.variables) if (env[name] !== undefined) used[name] = env[name];
  return used;
}
