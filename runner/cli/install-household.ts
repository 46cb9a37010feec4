/** What `kfs install serve` does for a machine that joins unannounced: writes it into the plan, and makes its config. */
import type { Household } from '../../software/os-image/welcome/describer.ts';
import { loadPlan } from '../plan/load.ts';
import type { Globals } from './context.ts';
import { machinesOf, ownAddressOf } from './install-job.ts';
import { isConfigOutdated, makeConfigs } from './join/configs.ts';
import { joinPlan } from './join-plan.ts';
import { openRunner } from './open.ts';

export function householdOf(at: Globals): Household {
  const { paths } = at;
  const machines = () => machinesOf(loadPlan(paths.plan));
  return {
    machines,
    enroll: ({ mac, disk, data }) => {
      const roles = data.length > 0 ? (['storage', 'node'] as const) : (['node'] as const);
      const [joined] = joinPlan(paths, [{ mac, disk, data, roles: [...roles] }]);
      return machines().find(({ name }) => name === joined!.name)!;
    },
    prepare: async name => {
      const runner = await openRunner(at);
      await makeConfigs(runner, [name]).finally(() => runner.close());
    },
    isOutdated: machine => isConfigOutdated(paths, machine),
    ownAddress: ({ name }) => {
      const plan = loadPlan(paths.plan);
      return ownAddressOf(plan, plan.machines.find(machine => machine.name === name)!);
    },
  };
}
