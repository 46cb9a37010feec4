/** The benchmarks that need a cluster may reach only the machines of a running lab. */
import { machinesOf, validPlanAt } from '../../../cluster/state/machines.ts';
import { Lab } from '../../../lab/lab.ts';
import { ofLab } from '../../../runner/plan.ts';
import { statePaths } from '../../../runner/state.ts';

/** The names of the machines, or why this state directory can't be measured. */
export async function runningLab(state: string | undefined): Promise<string[] | string> {
  if (state === undefined) return 'name a lab with a finished cluster: kfs --state DIR bench cluster';
  const paths = statePaths(state);
  const plan = validPlanAt(paths.plan);
  if (!plan || !ofLab(plan) || machinesOf(paths) === 'real')
    return `${paths.root} isn't the state directory of a lab`;
  const status = await new Lab(paths.lab).status();
  const names = plan.machines.map(({ name }) => name);
  const off = names.filter(
    name => !status.up || !status.machines.some(one => one.name === name && one.power === 'on'),
  );
  return off.length > 0 ? `the lab doesn't run ${off.join(', ')}: start it with \`kfs lab up\`` : names;
}
