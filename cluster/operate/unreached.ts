/** To a check that waits for silence, a machine that was never reached looks like one that has obeyed. */
import { KfsError } from '../../base/errors.ts';
import { sshMachine } from '../../runner/machine/ssh.ts';
import type { StatePaths } from '../../runner/state.ts';
import type { Plan } from '../plan/plan.ts';

/** The plan's machines to which we can't log in now, with the reasons. */
export async function unreachedMachines(
  plan: Plan,
  paths: StatePaths,
): Promise<{ name: string; why: string }[]> {
  const asked = plan.machines.map(async ({ name }) => {
    const machine = sshMachine({ name, configFile: paths.sshConfig });
    try {
      await machine.facts();
      return [];
    } catch (error) {
      if (!(error instanceof KfsError)) throw error;
      return [{ name, why: error.message }];
    } finally {
      await machine.close();
    }
  });
  return (await Promise.all(asked)).flat();
}
