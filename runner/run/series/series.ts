/** Many cells in the book's order: step after step, each on its subjects side by side or in turn. */

import { KfsError } from '../../../base/errors.ts';
import type { Step } from '../../book/manifest.ts';
import { isGood } from '../../events.ts';
import { newVersionRefusal } from '../attempt/new-version.ts';
import { endOfOthersLeft } from '../attempt/resume.ts';
import { runCell, withoutRun } from '../attempt/run-cell.ts';
import { latest } from '../cells/fold.ts';
import { hostOf, keyOf } from '../cells/subjects.ts';
import type { Core } from '../core.ts';
import type { Previewed, RunResult, Selection, SeriesOptions } from '../runner.ts';
import { finishedBy, whyDue } from './due.ts';
import { Failures } from './failures.ts';
import { FinishedChapters, isOvertaken } from './finished.ts';
import { awaitRecovery, takesMachineDown } from './recovery.ts';
import { runTurn, sideBySide, type Work } from './schedule.ts';
import { expand, type Planned } from './selection.ts';
import { checkSideBySide } from './side-checks.ts';
import { assertPlanned } from './unplanned.ts';

export interface SeriesSettings {
  /** How many subjects of a step at once. */
  parallel: number;
  /** Takes up a plan that has changed on disk, as a step of the book may change it; true when it had. */
  refreshPlan(): boolean;
  /** Another way to run one cell, for a simulation. */
  runCell?: typeof runCell;
}

/**
 * Resolves when all has run, when something failed that holds up the rest, or as soon as the signal aborts: then
 * with what has ended, and what runs goes on.
 */
export async function runSeries(
  core: Core,
  asked: Selection,
  options: SeriesOptions,
  settings: SeriesSettings,
): Promise<RunResult[]> {
  const selection = selectionFor(asked, options);
  if (options.mode !== 'check') assertPlanned(core.book, asked.what);
  assertNoNewVersion(core, asked, options);
  const results: RunResult[] = [];
  const aborted = new Promise<void>(resolve => {
    options.signal?.addEventListener('abort', () => resolve(), { once: true });
  });
  const failed = new Failures(core, options.keepGoing ?? false);
  let queued = expand(core.book, core.cells(), selection);
  const finished = new FinishedChapters(core, selection, options);
  let isFinished = false;
  /** The drill after which the machines may still be starting. */
  let cut: Step | undefined;
  const run = settings.runCell ?? runCell;
  const ended = new Set<string>();
  const work: Work = {
    core,
    parallel: settings.parallel,
    options,
    failed,
    isWanted: (planned, subject) =>
      !ended.has(keyOf({ step: planned.step.id, subject })) &&
      stillWanted(core, selection, options, planned, subject),
    run: async (planned, subject) =>
      (isFinished ? fromJournal(core, planned, subject) : undefined) ??
      runOne(core, planned, subject, options, run),
    record: result => {
      results.push(result);
      ended.add(keyOf(result));
      failed.take(result);
      const step = core.book.step(result.step);
      if (step && result.outcome === 'done' && takesMachineDown(step)) cut ??= step;
    },
  };
  const untilAborted = (all: Promise<void>) => {
    // What goes on after an abort is seen to its place by `close`: a start that was begun is recorded as that.
    const tracked: Promise<void> = all.catch(() => {}).finally(() => core.tidying.delete(tracked));
    core.tidying.add(tracked);
    return Promise.race([all, aborted]);
  };
  if (options.mode === 'check' && options.keepGoing) await untilAborted(checkSideBySide(work, queued));
  while (queued.length > 0 && !options.signal?.aborted) {
    if (cut && !queued[0]!.step.drill) {
      await untilAborted(awaitRecovery(core, cut, options, run));
      cut = undefined;
      continue;
    }
    isFinished = await finished.has(queued);
    const { turn } = queued[0]!.step;
    const isTurn = turn !== undefined && options.mode !== 'check' && !options.twice;
    const end = isTurn ? queued.findIndex(({ step }) => step.turn !== turn) : 1;
    const group = queued.splice(0, end < 0 ? queued.length : end);
    const before = results.length;
    await untilAborted(isTurn ? runTurn(work, group) : sideBySide(work, group[0]!));
    if (failed.endAll) break;
    const isIdle = results.slice(before).every(result => result.fromJournal);
    if (isIdle && (isFinished || options.mode === 'check')) continue;
    for (const { step } of group)
      if (!options.signal?.aborted) await options.ended?.(step.id, options.signal);
    if (settings.refreshPlan()) queued = after(core, group.at(-1)!.step, selection);
  }
  // A backup of the keys or the mirror lacks what the steps below it have added since.
  isFinished = false;
  const looksBack = options.mode === 'run' && !options.prove && !options.twice;
  for (const planned of looksBack ? expand(core.book, core.cells(), selection) : []) {
    const { step } = planned;
    if (!step.later || step.turn !== undefined) continue;
    if (options.signal?.aborted || !results.every(({ outcome }) => isGood(outcome))) break;
    const outdated = results.filter(one => one.step === step.id && isOvertaken(core, step, one.subject));
    for (const result of outdated) {
      results.splice(results.indexOf(result), 1);
      ended.delete(keyOf(result));
    }
    await untilAborted(sideBySide(work, { ...planned, subjects: outdated.map(({ subject }) => subject) }));
  }
  // A copy: what goes on after an abort is not part of the answer.
  return options.mode === 'check' ? inBookOrder(core, results) : [...results];
}

function inBookOrder({ book }: Core, results: RunResult[]): RunResult[] {
  const places = new Map(book.cells().map((cell, place) => [keyOf(cell), place]));
  return results.toSorted((one, other) => (places.get(keyOf(one)) ?? 0) - (places.get(keyOf(other)) ?? 0));
}

/** Before the first step, because the steps around a new version belong to its upgrade, too. */
function assertNoNewVersion(core: Core, selection: Selection, options: SeriesOptions): void {
  if (options.mode === 'check' || options.twice || options.upgrades) return;
  for (const ref of preview(core, selection)) {
    const refusal = newVersionRefusal(core.cells(), ref);
    if (refusal) throw refusal;
  }
}

/** Checks cause no faults, so those of drills need no permission. */
const selectionFor = (asked: Selection, options?: SeriesOptions): Selection =>
  options?.mode === 'check' ? { ...asked, drills: true } : asked;

/** What the selection holds below a step, under the plan as it is now. */
function after(core: Core, step: Step, selection: Selection): Planned[] {
  const { steps } = core.book.manifest;
  const below = new Set(steps.slice(steps.findIndex(({ id }) => id === step.id) + 1));
  return expand(core.book, core.cells(), selection).filter(each => below.has(each.step));
}

/** What was stale when the series began may have been accepted meanwhile, and an earlier step may have done a later one's work. */
function stillWanted(
  core: Core,
  selection: Selection,
  options: SeriesOptions,
  { step, named }: Planned,
  subject: string,
): boolean {
  const ref = { step: step.id, subject };
  if (step.unless && core.cells().barred(step)) return false;
  if (selection.stale) return ['stale', 'todo'].includes(core.cells().cell(ref)?.status ?? '');
  if (options.mode !== 'check') return true;
  const wasDone = latest(core.cells().folded(ref)) !== undefined;
  if (!step.check && step.kind !== 'gate') return false;
  // An event has happened; what it has shown need not be so for ever.
  if (step.kind === 'event') return named && (wasDone || step.exercise?.role === 'solution');
  return named || wasDone || options.all === true;
}

async function runOne(
  core: Core,
  planned: Planned,
  subject: string,
  options: SeriesOptions,
  run: typeof runCell,
): Promise<RunResult> {
  const { step } = planned;
  const { by, mode, prove, destroy, size, unattended } = options;
  const request = { step: step.id, subject, digest: step.digest, by, size, unattended };
  const joined = await endOfSameCell(core, step, subject);
  if (joined && options.mode !== 'check') return joined;
  const settled =
    options.mode === 'check'
      ? undefined
      : (happened(core, planned, subject, options) ?? again(core, step, subject, options));
  if (settled) return settled;
  // A step by itself is refused while another one is there; a series takes its turn.
  await endOfOthersLeft(core, step, hostOf(step, subject), by);
  if (options.signal?.aborted)
    return withoutRun(step, subject, { outcome: 'stopped', reason: 'you stopped the steps' });
  const looksOnly = options.twice && step.kind === 'step';
  return run(core, {
    ...request,
    mode: looksOnly ? 'check' : mode,
    ...(prove && step.kind === 'step' && { prove }),
    ...(destroy?.includes(subject) && { confirm: subject }),
    ...(!planned.named && { keep: true }),
    ...(options.upgrades && { upgrades: true }),
  });
}

/** The step may still run from a series that the reader has left. Its result then counts for this one. */
function endOfSameCell(core: Core, { id }: Step, subject: string): Promise<RunResult> | undefined {
  const runs = [...core.active.values()];
  return runs.find(active => active.step.id === id && active.subject === subject && active.onHost)?.result;
}

/** For a cell of a finished chapter. */
function fromJournal(core: Core, planned: Planned, subject: string): RunResult | undefined {
  const { step } = planned;
  if (whyDue(core, planned, subject) !== undefined || isOvertaken(core, step, subject)) return undefined;
  const run = finishedBy(core, step, subject);
  return run === undefined ? undefined : nothingToDo(run, step, subject, 'the journal has it as done');
}

/** What is finished without a check to look at first runs again only by its name: an event, and what only shows. */
function happened(
  core: Core,
  { step, named }: Planned,
  subject: string,
  options: SeriesOptions,
): RunResult | undefined {
  if (!['event', 'show'].includes(step.kind) || options.mode === 'force') return undefined;
  const run = finishedBy(core, step, subject);
  if (step.kind === 'show')
    return run === undefined || named || core.cells().stale({ step: step.id, subject }) !== undefined
      ? undefined
      : nothingToDo(run, step, subject, 'the step has already run and changes nothing');
  if (run !== undefined && (!named || options.twice))
    return nothingToDo(run, step, subject, 'the one-time step has already run');
  return options.twice ? wouldRun(step, subject, "the one-time step hasn't run with this text") : undefined;
}

const nothingToDo = (run: string, step: Step, subject: string, reason: string): RunResult =>
  withoutRun(step, subject, { run, outcome: 'proven', reason, fromJournal: true });

/** In a second run nothing may need to run. */
function again(core: Core, step: Step, subject: string, options: SeriesOptions): RunResult | undefined {
  if (!options.twice || step.kind !== 'step') return undefined;
  const stale = core.cells().stale({ step: step.id, subject });
  return stale === undefined ? undefined : wouldRun(step, subject, stale);
}

const wouldRun = (step: Step, subject: string, why: string): RunResult =>
  withoutRun(step, subject, { outcome: 'check-failed', reason: `would run again: ${why}` });

/** The cells that `runSeries` would visit. */
export function preview(core: Core, asked: Selection, options?: SeriesOptions): Previewed[] {
  const selection = selectionFor(asked, options);
  if (options?.mode !== 'check') assertPlanned(core.book, asked.what);
  return expand(core.book, core.cells(), selection).flatMap(planned => {
    const { id, destroys } = planned.step;
    return planned.subjects
      .filter(subject => !options || stillWanted(core, selection, options, planned, subject))
      .map(subject => ({ step: id, subject, ...(destroys !== undefined && { destroys }) }));
  });
}

/** The cells that would really destroy something. What a step has made stays, unless the step is named and stale. */
export function destroying(core: Core, selection: Selection): Required<Previewed>[] {
  return preview(core, selection).filter((ref): ref is Required<Previewed> => {
    if (ref.destroys === undefined) return false;
    const step = core.step(ref.step);
    const named = selection.what.includes(step.id);
    if (step.kind === 'event') return named || finishedBy(core, step, ref.subject) === undefined;
    const isMade = ['done', 'drifted'].includes(core.cells().folded(ref).settled);
    return !isMade || (named && core.cells().stale(ref) !== undefined);
  });
}

/** Refuses options that contradict each other. */
export function assertSeries({ prove, twice, mode }: SeriesOptions): void {
  if (prove && twice) throw new KfsError('usage', "prove and twice can't be combined");
  if ((prove || twice) && mode !== 'run')
    throw new KfsError('usage', `${prove ? 'prove' : 'twice'} needs mode run`);
}
