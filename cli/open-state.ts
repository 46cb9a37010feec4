/** Opens the state directory around every command that uses it. */
import type { Command } from 'commander';
import { readAbout } from '../cluster/state/about.ts';
import { assertOwnPlan, validPlanAt } from '../cluster/state/machines.ts';
import { openState } from '../cluster/state/open.ts';
import { globals } from './context.ts';

/** These show or correct a plan that doesn't fit the directory's keys, or use no keys. */
const WITH_ANY_PLAN = ['start', 'stop', 'plan', 'lab', 'software', 'mirror'];

const tell = (line: string): void => void process.stderr.write(`kfs: ${line}\n`);

/** Also after the command, which may have created or restored keys. A dry run reads the directory as it is. */
export function openFor(action: Command): void {
  const { paths } = globals(action);
  if (action.optsWithGlobals().dryRun) readAbout(paths);
  else openState(paths, tell);
}

/** `action` is the command itself, or its subcommand. */
export function beforeCommand(command: Command, action: Command): void {
  openFor(action);
  const { paths } = globals(action);
  if (!WITH_ANY_PLAN.includes(command.name())) assertOwnPlan(paths, validPlanAt(paths.plan));
}
