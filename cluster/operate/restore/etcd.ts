/** What `kfs restore etcd` needs to know beyond its list of steps. */

import type { StatePaths } from '../../../runner/state.ts';
import type { Plan } from '../../plan/plan.ts';
import { unreachedMachines } from '../unreached.ts';

/** A worker reads the restored objects when it starts, so the restore doesn't wait for one that is off. */
export async function unreachedWorkers(plan: Plan, paths: StatePaths): Promise<string[]> {
  const machines = plan.machines.filter(
    ({ roles }) => roles.includes('node') && !roles.includes('etcd') && !roles.includes('control'),
  );
  return (await unreachedMachines({ ...plan, machines }, paths)).map(({ name }) => name);
}
