/** From a recording back to the moments that were recorded. */
import type { Health, Recording } from '../../../cluster/services/messages.ts';

/** The cluster as it was at that time. */
export function momentOf({ first, frames, changes }: Recording, at: number): Health {
  let health = first;
  for (const { machines, ...rest } of frames.filter(frame => frame.at <= at)) {
    const before = health.machines;
    const whole = machines?.map(one =>
      typeof one === 'string' ? before.find(({ name }) => name === one)! : one,
    );
    health = { ...health, ...rest, machines: whole ?? before };
  }
  return { ...health, at, changes: changes.filter(change => change.at <= at) };
}
