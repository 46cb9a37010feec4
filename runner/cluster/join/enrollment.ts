/** What `kfs install serve` does for a machine that joins unannounced: writes it into the plan, and makes its config. */

import { machinesOf, ownAddressOf } from '../../install/machines.ts';
import type { Enrollment } from '../../install/welcome/describer.ts';
import { loadPlan } from '../../plan/load.ts';
import type { Workspace } from '../../state.ts';
import { openRunner } from '../open.ts';
import { addToPlan } from './add-to-plan.ts';
import { isConfigOutdated, makeConfigs } from './configs.ts';

export function enrollmentOf(at: Workspace): Enrollment {
  const { paths } = at;
  const machines = () => machinesOf(loadPlan(paths.plan));
  return {
    machines,
    enroll: ({ mac, disk, data }) => {
      const roles = data.length > 0 ? (['storage', 'node'] as const) : (['node'] as const);
      const [joined] = addToPlan(paths, [{ mac, disk, data, roles: [...roles] }]);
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
