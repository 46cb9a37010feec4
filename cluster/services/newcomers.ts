/** Lets machines join that the plan doesn't have, as `kfs install welcome` does. */

import { Refused } from '../../runner/server/refused.ts';
import type { StatePaths } from '../../runner/state.ts';
import { isServing } from '../install/serving.ts';
import { Welcomes } from '../install/welcome/welcome.ts';
import { Setbacks } from '../operate/join/setbacks.ts';
import { stuckMachines } from '../operate/join/waiting.ts';
import type { Plan } from '../plan/plan.ts';
import type { Replies } from './messages.ts';

/** With a number, so many may join during the next hour. */
export type NewcomersService = (plan: Plan | null, count?: number) => Promise<Replies['newcomers']>;

const HOUR_MS = 3_600_000;

export function newcomersService({ install }: StatePaths): NewcomersService {
  const welcomes = new Welcomes(install);
  return async (plan, count) => {
    if (count && !plan)
      throw new Refused('plan-missing', 'There is no plan that a machine could join.', 'Save a plan first.');
    if (count !== undefined) await welcomes.begin(count, new Date(Date.now() + HOUR_MS));
    const { left, until } = await welcomes.now();
    return { left, until, serving: left > 0 && isServing(install) };
  };
}

/** The machines whose joining gets no further. With `retry`, their pause ends first. */
export type StuckService = (plan: Plan | null, retry?: boolean) => Promise<Replies['stuck']>;

export const stuckService =
  (paths: StatePaths): StuckService =>
  async (plan, retry) => {
    if (retry) new Setbacks(paths.install).retryNow();
    return { machines: await stuckMachines(paths, plan) };
  };
