/** Runs a procedure: its steps in the order of the list, each once. */
import { KfsError } from '../../../base/errors.ts';
import { directNeeds, stepById } from '../../../runner/book/order.ts';
import { isGood, type RunMode } from '../../../runner/events.ts';
import { NEVER_STARTED } from '../../../runner/run/attempt/never-started.ts';
import { type CellRef, keyOf } from '../../../runner/run/cells/subjects.ts';
import type { Runner, Selection } from '../../../runner/run/runner.ts';
import { type Obstacle, obstacleIn, type Round } from '../../../runner/run/series/rounds.ts';
import type { ProcedureProgress } from './progress.ts';

/** The part of a runner that chooses steps, and the caller's way to run and show them. */
export interface Operator {
  runner: Pick<Runner, 'manifest' | 'cells' | 'cell'>;
  run(selection: Selection, mode: RunMode): Promise<Round>;
  /** A stage with this title begins. */
  announce?(title: string): void;
}

export type DoneKeys = Pick<ProcedureProgress, 'has' | 'add' | 'forget'>;

/** For a procedure whose steps all run again after an interruption. */
export function unsaved(): DoneKeys {
  const done = new Set<string>();
  const add = (...keys: string[]) => {
    for (const key of keys) done.add(key);
  };
  const forget = (...keys: string[]) => {
    for (const key of keys) done.delete(key);
  };
  return { has: key => done.has(key), add, forget };
}

/** Of one of the book's `procedures`. */
export function stepsOf({ runner }: Pick<Operator, 'runner'>, name: string): string[] {
  const ids = runner.manifest().procedures?.[name];
  if (ids) return ids;
  throw new KfsError('step-unknown', `the book has no procedure ${name}`, {
    next: 'list its steps under `procedures` in book.yaml',
  });
}

/** An ordinary step is only repeated, so it's left out where the reader hasn't come that far. */
export function cellsLeft(
  operator: Pick<Operator, 'runner'>,
  steps: string[],
  progress: DoneKeys,
  only?: string[],
): CellRef[] {
  const { runner } = operator;
  const cells = runner.cells();
  return steps
    .map(id => stepById(runner.manifest(), id))
    .flatMap(({ id, asked }) =>
      cells
        .filter(({ step, subject }) => step === id && (!only || [...only, 'workstation'].includes(subject)))
        .filter(({ status }) => asked || status !== 'todo')
        .map(({ step, subject }) => ({ step, subject }))
        .filter(cell => !progress.has(keyOf(cell))),
    );
}

/** With `only`, the other machines are left alone. Resolves with undefined when all steps are done. */
export async function runProcedure(
  operator: Operator,
  steps: string[],
  progress: DoneKeys,
  only?: string[],
): Promise<Obstacle | undefined> {
  for (const [id, cells] of Map.groupBy(cellsLeft(operator, steps, progress, only), ({ step }) => step)) {
    const proven = await proveNeeds(operator, id);
    if (proven?.stopped) return obstacleIn(proven);
    const round = await runSteps(operator, { what: [id], cells }, 'force');
    const done = round.results.filter(({ outcome }) => isGood(outcome)).map(keyOf);
    if (done.length > 0) progress.add(...done);
    const obstacle = obstacleIn(round);
    if (obstacle) return obstacle;
    // The next step counts on this one, so a step that the engine has left out ends the procedure.
    const cell = cells.find(one => !progress.has(keyOf(one)));
    if (cell) return { kind: 'stuck', cell, reason: "the step hasn't run" };
  }
  return undefined;
}

/** Ctrl-C may have left a run that never began. The first series only collects that one, so a second one follows. */
export async function runSteps(operator: Operator, selection: Selection, mode: RunMode): Promise<Round> {
  const first = await operator.run(selection, mode);
  if (first.stopped || !first.results.some(({ reason }) => reason === NEVER_STARTED.reason)) return first;
  const done = first.results.filter(({ outcome }) => isGood(outcome));
  const cells = selection.cells?.filter(cell => !done.some(one => keyOf(one) === keyOf(cell)));
  const second = await operator.run({ ...selection, ...(cells && { cells }) }, mode);
  return { ...second, results: [...done, ...second.results] };
}

/** Whether a step was refused because a step that it needs has changed, as after an update of the book. */
export function needsUpgrade({ runner }: Pick<Operator, 'runner'>, { kind, cell }: Obstacle): boolean {
  if (kind !== 'stuck' || !cell) return false;
  const manifest = runner.manifest();
  const needs = directNeeds(manifest.steps, stepById(manifest, cell.step)).map(({ step }) => step.id);
  return runner.cells().some(({ step, status }) => status === 'stale' && needs.includes(step));
}

/** A check that failed during the fault would keep the step from running, although it passes by now. */
async function proveNeeds({ runner, run }: Operator, id: string): Promise<Round | undefined> {
  const manifest = runner.manifest();
  const needs = directNeeds(manifest.steps, stepById(manifest, id)).map(({ step }) => step);
  const cells = runner.cells().filter(({ step, status }) => {
    const kind = needs.find(need => need.id === step)?.kind;
    return kind && (['drifted', 'failed'].includes(status) || (kind === 'gate' && status === 'stale'));
  });
  if (cells.length === 0) return undefined;
  return run({ what: [...new Set(cells.map(({ step }) => step))], cells }, 'check');
}
