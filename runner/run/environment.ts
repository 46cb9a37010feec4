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

/** The values of the variables that a step uses; one environment a subject and host is made, once. */
export function inputsOf(planned: Planned, paths: StatePaths): Inputs {
  const made = new Map<string, Record<string, string>>();
  return (step, subject) => {
    const key = `${hostOf(step, subject)} ${subject}`;
    const env = made.get(key) ?? environmentOf(planned, paths, step, subject);
    made.set(key, env);
    return usedBy(step, env);
  };
}

/** Those of an environment's variables that the step uses and that are set. */
export function usedBy(step: Pick<Step, 'variables'>, env: Record<string, string>): Record<string, string> {
  const used: Record<string, string> = {};
  for (const name of step.variables) if (env[name] !== undefined) used[name] = env[name];
  return used;
}
