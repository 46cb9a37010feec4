/** Says that a machine is off or doesn't respond, in place of ssh's own words. */
import { KfsError } from '../../base/errors.ts';
import { labStates } from '../../cluster/in-lab/switches.ts';
import { unplugged } from '../../cluster/observe/health/faults.ts';
import type { Plan } from '../../cluster/plan/plan.ts';
import type { StatePaths } from '../state.ts';
import { Refused } from './refused.ts';

export async function reaching<T>(
  paths: StatePaths,
  plan: Plan | null,
  name: string,
  work: () => Promise<T>,
): Promise<T> {
  const off = plan && name !== 'workstation' && unplugged(name, (await labStates(paths, plan)).get(name));
  if (off) throw new Refused('machine-unreachable', off.text, off.next);
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof KfsError) || error.code !== 'machine-unreachable') throw error;
    const next = 'If it’s starting, wait. Otherwise, check its power and its cable.';
    throw new Refused(error.code, `${name} is off, or doesn’t respond.`, next);
  }
}
