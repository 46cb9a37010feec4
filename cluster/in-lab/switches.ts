/** The power buttons and cables of the lab's machines, for the page Cluster. */
import { KfsError } from '../../base/errors.ts';
import { Lab } from '../../lab/lab.ts';
import type { StatePaths } from '../../runner/state.ts';
import type { Plan } from '../plan/plan.ts';
import type { LabState, LabSwitch } from './messages.ts';

const ofLab = (plan: Plan | null): string[] =>
  plan?.machines.filter(({ power }) => power === 'lab').map(({ name }) => name) ?? [];

/** By machine. Empty while the lab isn't up. */
export async function labStates(paths: StatePaths, plan: Plan): Promise<Map<string, LabState>> {
  const names = ofLab(plan);
  const status = names.length > 0 ? await new Lab(paths.lab).status() : undefined;
  const machines = status?.up ? status.machines.filter(({ name }) => names.includes(name)) : [];
  return new Map(
    machines.map(({ name, power, frozen, unplugged }) => [
      name,
      { power: power === 'off' ? 'off' : frozen ? 'frozen' : 'on', cable: unplugged ? 'out' : 'in' },
    ]),
  );
}

export async function pressSwitch(paths: StatePaths, plan: Plan | null, name: string, action: LabSwitch) {
  if (!ofLab(plan).includes(name))
    throw new KfsError('refused', `${name} isn't a machine of the lab`, {
      next: 'use its own power button and cable',
    });
  const lab = new Lab(paths.lab);
  if (action === 'plug' || action === 'unplug') await lab.cable(name, action === 'plug');
  else await lab.power(name, action);
}
