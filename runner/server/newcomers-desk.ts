/** Lets machines join that the plan doesn't have, as `kfs install welcome` does. */

import { Setbacks } from '../cluster/join/setbacks.ts';
import { stuckMachines } from '../cluster/join/waiting.ts';
import { Welcomes } from '../install/welcome/welcome.ts';
import type { Plan } from '../plan/plan.ts';
import type { Replies } from '../protocol/messages.ts';
import type { StatePaths } from '../state.ts';

/** With a number, so many may join during the next hour. */
export type NewcomersDesk = (count?: number) => Promise<Replies['newcomers']>;

const HOUR_MS = 3_600_000;

export function newcomersDesk({ install }: StatePaths): NewcomersDesk {
  const welcomes = new Welcomes(install);
  return async count => {
    if (count !== undefined) await welcomes.begin(count, new Date(Date.now() + HOUR_MS));
    const { left, until } = await welcomes.now();
    return { left, until };
  };
}

/** The machines whose joining gets no further. With `retry`, their pause ends first. */
export type StuckDesk = (plan: Plan | null, retry?: boolean) => Promise<Replies['stuck']>;

export const stuckDesk =
  (paths: StatePaths): StuckDesk =>
  async (plan, retry) => {
    if (retry) new Setbacks(paths.install).retryNow();
    return { machines: await stuckMachines(paths, plan) };
  };
