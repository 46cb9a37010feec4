/** Says that a machine is off or doesn't respond, in place of ssh's own words. */
import { KfsError } from '../../base/errors.ts';
import type { FurtherServices } from './further.ts';
import { Refused } from './refused.ts';

export async function reaching<T>(
  further: Pick<FurtherServices, 'assertOn'> | undefined,
  name: string,
  work: () => Promise<T>,
): Promise<T> {
  if (name !== 'workstation') await further?.assertOn(name);
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof KfsError) || error.code !== 'machine-unreachable') throw error;
    const next = 'If it’s starting, wait. Otherwise, check its power and its cable.';
    throw new Refused(error.code, `${name} is off, or doesn’t respond.`, next);
  }
}
