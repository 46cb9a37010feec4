/** Lets machines join that the plan doesn't have, as `kfs install welcome` does. */

import { Refused } from '../../runner/server/refused.ts';
import type { StatePaths } from '../../runner/state.ts';
import { isServing } from '../install/serving.ts';
import { Welcomes } from '../install/welcome/welcome.ts';
import type { Plan } from '../plan/plan.ts';
import type { Replies } from './messages.ts';

const HOUR_MS = 3_600_000;

/** With a number, so many may join during the next hour. */
export async function newcomers(
  { install }: StatePaths,
  plan: Plan | null,
  count?: number,
): Promise<Replies['newcomers']> {
  const welcomes = new Welcomes(install);
  if (count && !plan)
    throw new Refused('plan-missing', 'There is no plan that a machine could join.', 'Save a plan first.');
  if (count !== undefined) await welcomes.begin(count, new Date(Date.now() + HOUR_MS));
  const { left, until } = await welcomes.now();
  return { left, until, serving: left > 0 && isServing(install) };
}
