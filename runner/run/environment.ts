/** What a step sees, and which of it the journal keeps. */

import { environmentFor } from '../../cluster/plan/environment.ts';
import { noProxyFor } from '../../cluster/plan/no-proxy.ts';
import type { Plan } from '../../cluster/plan/plan.ts';
import type { Step } from '../book/manifest.ts';
import { BOOK_FOLDER, type StatePaths } from '../state.ts';
import type { Inputs } from './cells/derive.ts';
import { hostOf } from './cells/subjects.ts';

export function environmentOf(
  plan: Plan | null,
  paths: StatePaths,
  step: Pick<Step, 'on'>,
  subject: string,
): Record<string, string> {
  const on = hostOf(step, subject) === 'workstation' ? 'workstation' : 'machine';
  const env = environmentFor(plan, paths, subject, { checkout: BOOK_FOLDER, on });
  return on === 'workstation' ? { ...env, ...noProxyFor(env, process.env) } : env;
}

/** The values of the variables that a step uses; one environment a subject and host is made, once. */
export function inputsOf(plan: Plan | null, paths: StatePaths): Inputs {
  const made = new Map<string, Record<string, string>>();
  return (step, subject) => {
    const key = `${hostOf(step, subject)} ${subject}`;
    const env = made.get(key) ?? environmentOf(plan, paths, step, subject);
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
