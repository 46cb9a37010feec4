/** What `kfs install serve` does for a machine that joins unannounced: writes it into the plan, and makes its config. */

import { KfsError } from '../../../base/errors.ts';
import { obstacleInWords } from '../../../runner/run/series/rounds.ts';
import type { Workspace } from '../../../runner/state.ts';
import { machinesOf, ownAddressOf } from '../../install/machines.ts';
import type { Enrollment } from '../../install/welcome/describer.ts';
import { loadPlan } from '../../plan/load.ts';
import { openOrAttach, openRunner } from '../open.ts';
import { addToPlan } from './add-to-plan.ts';
import { isConfigOutdated, makeConfigs } from './configs.ts';
import { waitingMachines } from './waiting.ts';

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
      // `kfs start` makes the config of a welcome machine by itself.
      const { unprepared } = await waitingMachines(paths, loadPlan(paths.plan));
      const runner = await (unprepared.includes(name) ? openRunner(at) : openOrAttach(at));
      const obstacle = await makeConfigs(runner, [name]).finally(() => runner.close());
      if (obstacle) throw new KfsError('refused', obstacleInWords(obstacle));
    },
    isOutdated: machine => isConfigOutdated(at, machine),
    ownAddress: ({ name }) => {
      const plan = loadPlan(paths.plan);
      return ownAddressOf(plan, plan.machines.find(machine => machine.name === name)!);
    },
  };
}
