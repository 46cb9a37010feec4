/** Lets machines join that the plan doesn't have, as `kfs install welcome` does. */

import { isServing } from '../../cluster/install/serving.ts';
import { Welcomes } from '../../cluster/install/welcome/welcome.ts';
import { Setbacks } from '../../cluster/operate/join/setbacks.ts';
import { stuckMachines } from '../../cluster/operate/join/waiting.ts';
import type { Plan } from '../../cluster/plan/plan.ts';
import type { Replies } from '../protocol/messages.ts';
import type { StatePaths } from '../state.ts';
import { Refused } from './refused.ts';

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
