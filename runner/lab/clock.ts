/** How far the clocks of a plan's machines are ahead of this computer's. */
import { Lab, labExists } from '../../lab/lab.ts';
import { ofLab, type Plan } from '../plan/plan.ts';
import type { StatePaths } from '../state.ts';

/** In days. Only `kfs lab up --later` makes it more than 0. */
export async function daysAhead(paths: StatePaths, plan: Plan): Promise<number> {
  if (!ofLab(plan) || !labExists(paths.lab)) return 0;
  return (await new Lab(paths.lab).spec()).settings.later ?? 0;
}
