/** Opens the state directory around every command that uses it. */

import type { Command } from 'commander';
import { KfsError } from '../base/errors.ts';
import { readAbout } from '../cluster/state/about.ts';
import { assertOwnPlan, validPlanAt } from '../cluster/state/machines.ts';
import { openState } from '../cluster/state/open.ts';
import { runbookRules } from '../runner/runbook.ts';
import { globals } from './context.ts';

/** These show or correct a plan that doesn't fit the directory's keys, or use no keys. */
const WITH_ANY_PLAN = ['start', 'stop', 'plan', 'lab', 'software', 'mirror'];

/** These run the book's text on the workstation, which may be a new one. */
const RUN_STEPS = 'start run check cis backup restore upgrade renew replace shutdown'.split(' ');

/** These also work with a runbook. */
const FOR_ANY_BOOK = 'start run status check route stop accept export record'.split(' ');

const tell = (line: string): void => void process.stderr.write(`kfs: ${line}\n`);

/** Also after the command, which may have created or restored keys. A dry run reads the directory as it is. */
export function openFor(action: Command): void {
  const { paths, isRunbook } = globals(action);
  if (isRunbook) return;
  if (action.optsWithGlobals().dryRun) readAbout(paths);
  else openState(paths, tell);
}

/** `action` is the command itself, or its subcommand. */
export async function beforeCommand(command: Command, action: Command): Promise<void> {
  const name = command.name();
  const { book, paths, isRunbook } = globals(action);
  if (isRunbook) {
    if (FOR_ANY_BOOK.includes(name)) return runbookRules(book).assertUsable(null, paths);
    throw new KfsError('usage', `kfs ${name} is for a Kubernetes cluster, but ${book} is a runbook`, {
      next: `run it in another directory and without --book. A runbook has these commands: ${[...FOR_ANY_BOOK, 'lint', 'build'].join(', ')}`,
    });
  }
  openFor(action);
  if (!WITH_ANY_PLAN.includes(name)) assertOwnPlan(paths, validPlanAt(paths.plan));
  if (RUN_STEPS.includes(name)) await (await import('./commands/software/tools.ts')).borrowForSteps();
}
