/** A cluster may be repaired between two attempts, so a test from an earlier attempt doesn't count before the first change. */
import { keyOf } from '../../../runner/run/cells/subjects.ts';
import { cellsLeft, type DoneKeys, type Operator } from './run.ts';
import { inOrder, procedureStage, type Stage } from './stages.ts';

/** Steps that run again in each attempt, until the procedure `hasChanged` something. Writes nothing before it runs. */
export function preconditions(
  operator: Operator,
  steps: string[],
  progress: DoneKeys,
  { hasChanged, only }: { hasChanged: boolean; only?: string[] | undefined },
): Stage {
  if (hasChanged) return procedureStage(operator, steps, progress, only);
  const cells = operator.runner.cells().filter(({ step }) => steps.includes(step));
  progress.forget(...cells.map(keyOf));
  return procedureStage(withFreshResults(operator), steps, progress, only);
}

/** Each attempt begins with the first step again, until the step `commit` is done on all machines. */
export function startingOver(
  operator: Operator,
  steps: string[],
  progress: DoneKeys,
  { commit, only }: { commit?: string | undefined; only?: string[] | undefined },
): Stage {
  const end = commit === undefined ? 0 : steps.indexOf(commit) + 1;
  if (commit !== undefined && end === 0) throw new Error(`the procedure lacks the step ${commit}`);
  const first = steps.slice(0, end);
  const hasChanged = cellsLeft(operator, first.slice(-1), progress, only).length === 0;
  return inOrder(
    preconditions(operator, first, progress, { hasChanged, only }),
    procedureStage(operator, steps.slice(end), progress, only),
  );
}

/** A step outlives Ctrl-C, and the next series only collects its result, which may be hours old. */
function withFreshResults(operator: Operator): Operator {
  const run: Operator['run'] = async (selection, mode) => {
    const earlier = new Set(operator.runner.cells().map(cell => cell.run));
    const round = await operator.run(selection, mode);
    const isOld = mode === 'force' && round.results.some(result => earlier.has(result.run));
    return isOld && !round.stopped ? operator.run(selection, mode) : round;
  };
  return { ...operator, run };
}
