/** Opens the state directory around every command that uses it. */
import type { Command } from 'commander';
import { assertOwnPlan, validPlanAt } from '../state/machines.ts';
import { openState } from '../state/open.ts';
import { globals } from './context.ts';

/** These show or correct a plan that doesn't fit the directory's keys, or use no keys. */
const WITH_ANY_PLAN = ['start', 'stop', 'plan', 'lab', 'software', 'mirror'];

const tell = (line: string): void => void process.stderr.write(`kfs: ${line}\n`);

export function beforeCommand(command: Command): void {
  const { paths } = globals(command);
  openState(paths, tell);
  if (!WITH_ANY_PLAN.includes(command.name())) assertOwnPlan(paths, validPlanAt(paths.plan));
}

/** The command may have created or restored keys. */
export const afterCommand = (command: Command): void => openState(globals(command).paths, tell);
