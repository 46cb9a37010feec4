/** Builds a new cluster with the book's steps, and gives it the volumes and the etcd of a backup. */

import { leavesOut } from '../../../runner/book/left-out.ts';
import type { Manifest, Step } from '../../../runner/book/manifest.ts';
import { findStep, stepById } from '../../../runner/book/order.ts';
import { isComplete } from '../../../runner/events.ts';
import type { CellRef } from '../../../runner/run/cells/subjects.ts';
import { inRounds } from '../../../runner/run/series/rounds.ts';
import { fillSteps, STEPS } from '../../known-steps.ts';
import { preconditions } from '../procedure/preconditions.ts';
import { cellsLeft, type DoneKeys, type Operator, runSteps, stepsOf } from '../procedure/run.ts';
import { action, inOrder, procedureStage, type Stage, titled } from '../procedure/stages.ts';

/** The name under which a restore notes its progress. */
export const FILL = 'rebuild';

/** Once the data is back, the installation's steps must not run again: they could undo the reader's own changes. */
const INSTALLED = 'installed';

const NEW_LOGIN_KEY = 'login-key';

const AFTER_THE_DATA = 'living-with-it';
const SAFEGUARDS = ['living-with-it/backups', 'living-with-it/alerts'];

export interface RebuildOptions {
  /** A rehearsal takes no backups, and sends no alerts. */
  rehearsal?: boolean;
  /** For a restore with new keys: writes the new target for backups into the plan. */
  changeTarget?: (() => Promise<void>) | undefined;
  /** Deletes the backup's ssh key. It's called once, when the old cluster is known to be gone. */
  forgetLoginKey?: () => void;
}

/** The whole restore in its order, for both the dry run and the real one. */
export function rebuild(operator: Operator, progress: DoneKeys, options: RebuildOptions = {}): Stage {
  const { changeTarget, forgetLoginKey } = options;
  const { before, access, after } = phasesOf(operator, options);
  const procedure = (steps: string[]) => procedureStage(operator, steps, progress);
  const install = (steps: Step[]): Stage => ({
    cells: () => openCells(operator, steps),
    run: () =>
      inRounds(
        operator.runner,
        () => ({ cells: openCells(operator, steps) }),
        cells => runSteps(operator, { what: [], cells }, 'run'),
      ),
  });
  const stage = titled.bind(undefined, operator);
  const isSafeguard = ({ chapter }: Step) => SAFEGUARDS.includes(chapter);
  const emptyCluster = () => [
    stage(
      'Make sure that the old cluster is gone',
      preconditions(operator, [STEPS.restore.clusterIsGone], progress, { hasChanged: hasConfig(operator) }),
      action(() => {
        if (progress.has(NEW_LOGIN_KEY) || hasUsedOldKeys(operator, progress)) return;
        forgetLoginKey?.();
        progress.add(NEW_LOGIN_KEY);
      }),
      procedure([changeTarget ? STEPS.restore.forgetOldKeys : STEPS.restore.useOldKeys]),
    ),
    stage('Build an empty cluster', install(before)),
    action(() => progress.add(INSTALLED)),
  ];
  return inOrder(
    ...(progress.has(INSTALLED) ? [] : emptyCluster()),
    stage(
      'Restore the volumes and etcd',
      procedure(fillSteps(stepsOf(operator, 'restore-etcd'), changeTarget !== undefined)),
    ),
    ...(changeTarget
      ? [
          stage(
            'Create a new repository',
            action(changeTarget),
            procedure(STEPS.restore.newRepository),
            install(access),
          ),
        ]
      : []),
    stage('Enable backups and alerts', install(after.filter(isSafeguard))),
    stage(
      'Install the rest, such as the ingress controller',
      install(after.filter(step => !isSafeguard(step))),
    ),
  );
}

export const hasUsedOldKeys = (operator: Operator, progress: DoneKeys): boolean =>
  cellsLeft(operator, [STEPS.restore.useOldKeys], progress).length === 0;

/** Once a machine has its config, the reader may have installed it, so a machine that responds may be a new one. */
const hasConfig = ({ runner }: Operator): boolean =>
  runner
    .cells()
    .some(({ step, provenAt }) => step === runner.manifest().hooks.config && provenAt !== undefined);

/**
 * The part with the backups comes after the data, so that nothing saves the empty cluster. Only the steps that give
 * `access` to the repository come before.
 */
function phasesOf(operator: Operator, { rehearsal, changeTarget }: RebuildOptions) {
  const manifest = operator.runner.manifest();
  const own = fillSteps(stepsOf(operator, 'restore-etcd'))
    .map(id => stepById(manifest, id))
    .filter(({ asked }) => asked);
  const needed = neededBy(manifest, own);
  const isLater = (step: Step) => step.chapter.startsWith(`${AFTER_THE_DATA}/`) && !needed.has(step);
  const sealed = changeTarget ? undefined : findStep(manifest, manifest.hooks.seal ?? '')?.page;
  const steps = manifest.steps.filter(step => isRequired(manifest, step) && step.page !== sealed);
  return {
    before: steps.filter(step => !isLater(step)),
    access: steps.filter(step => needed.has(step)),
    after: rehearsal ? [] : steps.filter(isLater),
  };
}

/** The steps that `needs` names, with those above them in their chapters. */
function neededBy(manifest: Manifest, steps: Step[]): Set<Step> {
  const named = steps.flatMap(({ needs }) => needs).map(id => stepById(manifest, id));
  const upTo = (last: Step) =>
    manifest.steps.slice(0, manifest.steps.indexOf(last) + 1).filter(one => one.chapter === last.chapter);
  return new Set(named.flatMap(upTo));
}

function isRequired(manifest: Manifest, step: Step): boolean {
  const { examples = '' } = manifest.hooks;
  const choosesExamples = step.either !== undefined && step.either === findStep(manifest, examples)?.either;
  return !leavesOut('rebuild', step) && !choosesExamples && step.kind !== 'show';
}

function openCells({ runner }: Pick<Operator, 'runner'>, steps: Step[]): CellRef[] {
  const ids = new Set(steps.map(({ id }) => id));
  return runner
    .cells()
    .filter(({ step, status }) => ids.has(step) && !isComplete(status))
    .map(({ step, subject }) => ({ step, subject }));
}
