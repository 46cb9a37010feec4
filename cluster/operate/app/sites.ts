/** What adding and removing an application share: its lines in the plan, and the steps that follow from them. */
import { join } from 'node:path';
import { KfsError } from '../../../base/errors.ts';
import { shellWord } from '../../../base/shell-word.ts';
import { onlyTeaches } from '../../../runner/book/left-out.ts';
import { stepById } from '../../../runner/book/order.ts';
import { isComplete } from '../../../runner/events.ts';
import type { Obstacle } from '../../../runner/run/series/rounds.ts';
import type { StatePaths } from '../../../runner/state.ts';
import { STEPS } from '../../known-steps.ts';
import { editPlan, type PlanEdit, planDigest, savePlan } from '../../plan/edit.ts';
import { readPlanText } from '../../plan/load.ts';
import type { Plan } from '../../plan/plan.ts';
import { contentsOf } from '../../plan/variables.ts';
import type { Operator } from '../procedure/run.ts';
import { cellStage } from '../procedure/stages.ts';

export interface Means extends Operator {
  paths: StatePaths;
  plan: Plan;
  setPlan(plan: Plan): void;
  /** Runs one of the book's commands, and resolves with its output. */
  program(name: string, ...words: string[]): Promise<string>;
}

export const cloneOf = ({ work }: StatePaths): string => join(work, 'gitops');

export const folderOf = ({ plan, paths }: Means, name: string): string =>
  join(plan.gitops ? cloneOf(paths) : paths.work, 'apps', name);

/** The line for the reader to paste, which commits only the application's directory. */
export function pushLine(paths: StatePaths, change: 'Add' | 'Remove', name: string): string {
  const git = `git -C ${shellWord(cloneOf(paths))}`;
  const stage = change === 'Add' ? 'add' : 'rm -r';
  return `${git} ${stage} apps/${name} && ${git} commit -m '${change} ${name}' apps/${name} && ${git} push`;
}

/** Refuses edits that would make the plan invalid. The result saves the plan, and runs the steps that it affects. */
export function prepare(means: Means, edits: PlanEdit[]): () => Promise<Obstacle | undefined> {
  const { paths, runner } = means;
  const seen = readPlanText(paths.plan);
  const { text, plan, issues } = editPlan(seen, edits, paths.plan);
  if (!plan) throw new KfsError('usage', issues[0]!.what, { next: issues[0]!.next });
  return () => {
    if (text !== seen) savePlan(paths.plan, text, planDigest(seen));
    means.setPlan(plan);
    // The journal decides, and not the edit, so that a repeated command finishes an interrupted one.
    const cells = runner.cells().filter(({ step: id, status }) => {
      if (status === 'todo') return false;
      // A restore takes the sites from the plan that this step copies.
      if (id === STEPS.backup.keys) return true;
      const step = stepById(runner.manifest(), id);
      const usesSites = step.variables.some(name => contentsOf(name) === 'sites');
      return usesSites && !isComplete(status) && !onlyTeaches(step) && !step.asked;
    });
    return cellStage(means, cells).run();
  };
}
