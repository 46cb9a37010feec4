/** `kfs image`: tells the image's commands which machines the plan has. */
import type { Command } from 'commander';
import { jobOf } from '../../install/machines.ts';
import { loadPlan } from '../../plan/load.ts';
import { globals } from '../context.ts';
import { progressLine } from '../terminal/progress.ts';
import { register as registerImage } from './image/subcommands.ts';

export function register(program: Command): void {
  registerImage(program, command => {
    const { paths, json } = globals(command);
    const machines = () => {
      const plan = loadPlan(paths.plan);
      return plan.machines.map(machine => ({ ...jobOf(plan, machine), mac: machine.mac }));
    };
    return { json, report: progressLine(), mirror: paths.mirror, machines };
  });
}
