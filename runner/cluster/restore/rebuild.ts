/** Builds a new cluster with the book's steps, and gives it the volumes and the etcd of a backup. */
import type { Manifest, Step } from '../../book/manifest.ts';
import { findStep, stepById } from '../../book/order.ts';
import { isComplete } from '../../events.ts';
import { inRounds, type Obstacle } from '../../run/rounds.ts';
import type { CellRef } from '../../run/subjects.ts';
import {
  cellsLeft,
  type Operator,
  type Progress,
  partOf,
  runProcedure,
  runSteps,
  stepsOf,
} from '../procedure/run.ts';

/** The procedures before and after the installation. */
const BEGIN = 'rebuild-begin';
export const FILL = 'rebuild';

/** Once the data is back, the installation's steps must not run again: they could undo the reader's own changes. */
const INSTALLED = 'installed';

export interface RebuildOptions {
  /** A rehearsal takes no backups, and sends no alerts. */
  rehearsal?: boolean;
}

/** Resolves with undefined when the cluster has its data. */
export async function rebuild(
  operator: Operator,
  progress: Progress,
  options: RebuildOptions = {},
): Promise<Obstacle | undefined> {
  const { before, after } = phasesOf(operator, options);
  const install = (steps: Step[]) =>
    inRounds(
      operator.runner,
      () => ({ cells: openCells(operator, steps) }),
      cells => runSteps(operator, { what: [], cells }, 'run'),
    );
  if (!progress.has(INSTALLED)) {
    const obstacle = (await runProcedure(operator, partOf(progress, BEGIN))) ?? (await install(before));
    if (obstacle) return obstacle;
    progress.add(INSTALLED);
  }
  return (await runProcedure(operator, progress)) ?? install(after);
}

/** What `rebuild` would run, in order. */
export function rebuildCells(operator: Pick<Operator, 'runner'>, progress: Progress): CellRef[] {
  const { before, after } = phasesOf(operator, {});
  return [
    ...cellsLeft(operator, partOf(progress, BEGIN)),
    ...(progress.has(INSTALLED) ? [] : openCells(operator, before)),
    ...cellsLeft(operator, progress),
    ...openCells(operator, after),
  ];
}

/**
 * The part with the backups comes after the data, so that nothing saves the empty cluster. Only the steps that the
 * restore itself needs come before.
 */
function phasesOf(operator: Pick<Operator, 'runner'>, { rehearsal }: RebuildOptions) {
  const manifest = operator.runner.manifest();
  const own = stepsOf(operator, FILL)
    .map(id => stepById(manifest, id))
    .filter(({ asked }) => asked);
  const needed = neededBy(manifest, own);
  const bookPart = ({ chapter }: Step) => manifest.chapters.find(({ slug }) => slug === chapter)?.part;
  const isLater = (step: Step) => bookPart(step) === bookPart(own[0]!) && !needed.has(step);
  const steps = manifest.steps.filter(step => isRequired(manifest, step));
  return { before: steps.filter(step => !isLater(step)), after: rehearsal ? [] : steps.filter(isLater) };
}

/** The steps that `needs` names, with those above them in their chapters. */
function neededBy(manifest: Manifest, steps: Step[]): Set<Step> {
  const named = steps.flatMap(({ needs }) => needs).map(id => stepById(manifest, id));
  const upTo = (last: Step) =>
    manifest.steps.slice(0, manifest.steps.indexOf(last) + 1).filter(one => one.chapter === last.chapter);
  return new Set(named.flatMap(upTo));
}

function isRequired(manifest: Manifest, step: Step): boolean {
  const { examples = '', seal = '' } = manifest.hooks;
  const choosesExamples = step.either !== undefined && step.either === findStep(manifest, examples)?.either;
  const isOptional = step.drill || step.lesson || step.migrates || step.example || step.asked;
  return (
    !isOptional && !choosesExamples && step.kind !== 'show' && step.page !== findStep(manifest, seal)?.page
  );
}

function openCells({ runner }: Pick<Operator, 'runner'>, steps: Step[]): CellRef[] {
  const ids = new Set(steps.map(({ id }) => id));
  return runner
    .cells()
    .filter(({ step, status }) => ids.has(step) && !isComplete(status))
    .map(({ step, subject }) => ({ step, subject }));
}
