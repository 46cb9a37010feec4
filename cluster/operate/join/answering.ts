/** Which machines answer over ssh. */
import type { Machine } from '../../../runner/machine/machine.ts';

export type Reach = (name: string) => Pick<Machine, 'facts' | 'close'>;

/** Asks all at once, and leaves no connection open. */
export async function answering(reach: Reach, names: string[], withinMs: number): Promise<string[]> {
  const answers = await Promise.allSettled(
    names.map(name => {
      const machine = reach(name);
      return machine.facts(AbortSignal.timeout(withinMs)).finally(() => machine.close());
    }),
  );
  return names.filter((_name, at) => answers[at]!.status === 'fulfilled');
}
