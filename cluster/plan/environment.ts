/** From the plan to what a step sees, and to the same as a file that any shell can source. */

import { delimiter } from 'node:path';
import { borrowedFolder } from '../../base/borrowed.ts';
import { KfsError } from '../../base/errors.ts';
import { shellQuote } from '../../base/shell-word.ts';
import type { StatePaths } from '../../runner/state.ts';
import { BOOK_FOLDER } from '../../runner/state.ts';
import { renderNoProxy } from './no-proxy.ts';
import type { Plan } from './plan.ts';
import { CLUSTER_VARIABLES, MACHINE_VARIABLES, WORKSTATION_VARIABLES } from './variables.ts';

export interface EnvironmentOptions {
  /** The folder with `kfs` in it: first on the workstation's PATH, and after it the state's `bin`. */
  checkout?: string;
  /**
   * Where the step runs. Default: where the subject is. `workstation` with a machine as subject is a step
   * `on="workstation" for="…"`: it sees the workstation's variables and the machine's.
   */
  on?: 'workstation' | 'machine';
}

/**
 * In the order of the table. With no plan there is only the workstation, with only its own variables.
 * Throws plan-missing for a machine without a plan, plan-invalid for a machine that the plan does not have.
 */
export function environmentFor(
  plan: Plan | null,
  paths: StatePaths,
  subject: string,
  { checkout = BOOK_FOLDER, on = subject === 'workstation' ? subject : 'machine' }: EnvironmentOptions = {},
): Record<string, string> {
  const env: Record<string, string> = {};
  if (plan) for (const { name, value } of CLUSTER_VARIABLES) env[name] = value(plan);
  if (subject !== 'workstation') {
    const { machine, of } = machineOf(plan, subject);
    for (const { name, value } of MACHINE_VARIABLES) env[name] = value(machine, of);
  }
  if (on === 'machine') return env;
  for (const { name, value } of WORKSTATION_VARIABLES) env[name] = value({ paths, checkout });
  const ours = [checkout, paths.bin];
  const rest = (process.env.PATH ?? '').split(delimiter).filter(dir => dir && !ours.includes(dir));
  env.PATH = [...ours, ...rest].join(delimiter);
  return env;
}

function machineOf(plan: Plan | null, name: string) {
  if (!plan)
    throw new KfsError('plan-missing', `there is no plan, so kfs doesn't know the machine ${name}`, {
      next: 'create a plan with `kfs plan init`',
    });
  const machine = plan.machines.find(candidate => candidate.name === name);
  if (machine) return { machine, of: plan };
  const names = plan.machines.map(candidate => candidate.name).join(', ');
  throw new KfsError('plan-invalid', `the plan has no machine ${name}`, {
    next: `its machines are ${names}`,
  });
}

/**
 * The environment as a file to source, in the sh that bash, dash and zsh share. Of PATH only our two first
 * entries and the borrowed tools are written, as an addition to the PATH of the shell that sources it, once however often.
 */
export function renderEnv(env: Record<string, string>): string {
  const exports = Object.entries(env)
    .filter(([name]) => name.toLowerCase() !== 'no_proxy')
    .map(([name, value]) => (name === 'PATH' ? renderPath(value) : `export ${name}=${shellQuote(value)}\n`))
    .join('');
  const onWorkstation = 'KFS_STATE' in env;
  return onWorkstation ? exports + renderNoProxy(env) : exports;
}

function renderPath(path: string): string {
  const folders = path.split(delimiter).filter((folder, index) => index < 2 || folder === borrowedFolder());
  const ours = shellQuote(folders.join(delimiter));
  return `case ":$PATH:" in *:${ours}:*) ;; *) export PATH=${ours}:"$PATH" ;; esac\n`;
}
