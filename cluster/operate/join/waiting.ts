/** Which machines of the plan are on their way into the cluster, as the files of `kfs install serve` tell. */

import type { StatePaths } from '../../../runner/state.ts';
import { Armings } from '../../install/arming.ts';
import { machinesOf } from '../../install/machines.ts';
import { hasConfig } from '../../install/welcome/describer.ts';
import { Welcomes } from '../../install/welcome/welcome.ts';
import type { Plan } from '../../plan/plan.ts';
import { Postponed } from './postponed.ts';
import { type Setback, Setbacks } from './setbacks.ts';

export interface Waiting {
  /** They have joined the plan by themselves, and wait for their config. */
  unprepared: string[];
  /** They have their config, and the book's steps are to be run on them. */
  installed: string[];
  /** They were off while others joined, and have steps to catch up on. */
  behind: string[];
}

export async function waitingMachines(
  { os: configs, install: folder }: StatePaths,
  plan: Plan | null,
): Promise<Waiting> {
  const machines = plan ? machinesOf(plan) : [];
  const { joining } = await new Welcomes(folder).now();
  const installed = await new Armings(folder, () => machines).joining();
  const unprepared: string[] = [];
  for (const { name, mac } of machines) {
    const since = joining[mac];
    if (since && !(await hasConfig(configs, name, since))) unprepared.push(name);
  }
  const postponed = await new Postponed(folder).of(machines.map(({ name }) => name));
  return { unprepared, installed, behind: [...new Set(postponed.map(({ subject }) => subject))] };
}

export const machinesOnTheirWay = ({ unprepared, installed, behind }: Waiting): string[] => [
  ...unprepared,
  ...installed,
  ...behind,
];

/** The setbacks of the machines that are still on their way. */
export const stuckMachines = async (paths: StatePaths, plan: Plan | null): Promise<Setback[]> =>
  new Setbacks(paths.install).of(machinesOnTheirWay(await waitingMachines(paths, plan)));
