/** Many cells in the book's order: step after step, each on its subjects side by side. */

import { KfsError } from '../../base/errors.ts';
import type { Step } from '../book/manifest.ts';
import { isGood } from '../events.ts';
import type { Core } from './core.ts';
import { Failures } from './failures.ts';
import { latest } from './fold.ts';
import { endOfOthersLeft } from './resume.ts';
import { newRunId, runCell } from './run-cell.ts';
import type { RunResult, Selection, SeriesOptions } from './runner.ts';
import { expand, type Planned } from './selection.ts';
import { hostOf } from './subjects.ts';

export interface SeriesSettings {
  /** How many subjects of a step at once. */
  parallel: number;
  /** Takes up a plan that has changed on disk, as a step of the book may change it; true when it had. */
  refreshPlan(): boolean;
}

/**
 * Resolves when all has run, when something failed that holds up the rest, or as soon as the signal aborts: then
 * with what has ended, and what runs goes on.
 */
export async function runSeries(
  core: Core,
  selection: Selection,
  options: SeriesOptions,
  settings: SeriesSettings,
): Promise<RunResult[]> {
  const results: RunResult[] = [];
  const aborted = new Promise<void>(resolve => {
    options.signal?.addEventListener('abort', () => resolve(), { once: true });
  });
  const failed = new Failures(core, options.keepGoing ?? false);
  let queued = expand(core.book, core.cells(), selection);
  for (let each = queued.shift(); each && !options.signal?.aborted; each = queued.shift()) {
    const planned = each;
    const queue = each.subjects.filter(
      subject => !failed.at(subject) && stillWanted(core, selection, options, planned, subject),
    );
    const inTurn = planned.step.inTurn === true && options.mode !== 'check';
    const holdUp = (reason: string) => {
      for (const waiting of queue.splice(0)) {
        results.push(heldUp(planned.step, waiting, reason));
        failed.take(results.at(-1)!);
      }
    };
    const unwell = each.subjects.find(subject => failed.at(subject));
    if (inTurn && unwell !== undefined && interrupts(planned.step, unwell))
      holdUp(`this step interrupts a machine, and an earlier step failed on ${unwell}`);
    const atOnce = inTurn ? 1 : settings.parallel;
    const workers = Array.from({ length: Math.min(atOnce, queue.length) }, async () => {
      for (let subject = queue.shift(); subject !== undefined; subject = queue.shift()) {
        const result = await runOne(core, planned, subject, options);
        results.push(result);
        failed.take(result);
        if (inTurn && !isGood(result.outcome))
          holdUp(`the machines take turns with this step, and it failed on ${subject}`);
        if (options.signal?.aborted) return;
      }
    });
    const all = Promise.all(workers);
    // What goes on after an abort is seen to its place by `close`: a start that was begun is recorded as that.
    const settled = all.then(
      () => {},
      () => {},
    );
    const tracked = settled.finally(() => core.tidying.delete(tracked));
    core.tidying.add(tracked);
    await Promise.race([all, aborted]);
    if (failed.endAll) break;
    if (!options.signal?.aborted) await options.ended?.(planned.step.id, options.signal);
    if (settings.refreshPlan()) queued = after(core, planned.step, selection);
  }
  // A copy: what goes on after an abort is not part of the answer.
  return [...results];
}

/** What the selection holds below a step, under the plan as it is now. */
function after(core: Core, step: Step, selection: Selection): Planned[] {
  const { steps } = core.book.manifest;
  const below = new Set(steps.slice(steps.findIndex(({ id }) => id === step.id) + 1));
  return expand(core.book, core.cells(), selection).filter(each => below.has(each.step));
}

/** What was stale when the series began may have been accepted meanwhile. */
function stillWanted(
  core: Core,
  selection: Selection,
  options: SeriesOptions,
  { step, named }: Planned,
  subject: string,
): boolean {
  const ref = { step: step.id, subject };
  if (selection.stale) return ['stale', 'todo'].includes(core.cells().cell(ref)?.status ?? '');
  if (options.mode !== 'check') return true;
  const wasDone = latest(core.cells().folded(ref)) !== undefined;
  if (!step.check && step.kind !== 'gate') return false;
  // An event has happened; what it has shown need not be so for ever.
  if (step.kind === 'event') return named && wasDone;
  return named || wasDone || options.all === true;
}

async function runOne(
  core: Core,
  planned: Planned,
  subject: string,
  options: SeriesOptions,
): Promise<RunResult> {
  const { step } = planned;
  const { by, mode, prove, destroy, size, unattended } = options;
  const request = { step: step.id, subject, digest: step.digest, by, size, unattended };
  const settled =
    options.mode === 'check'
      ? undefined
      : (happened(core, planned, subject, options) ??
        again(core, step, subject, options) ??
        seen(core, planned, subject, options));
  if (settled) return settled;
  // A step by itself is refused while another one is there; a series takes its turn.
  await endOfOthersLeft(core, step, hostOf(step, subject), by);
  const looksOnly = options.twice && step.kind === 'step';
  return runCell(core, {
    ...request,
    mode: looksOnly ? 'check' : mode,
    ...(prove && step.kind === 'step' && { prove }),
    ...(destroy?.includes(subject) && { confirm: subject }),
    ...(!planned.named && { keep: true }),
  });
}

/** An event happens once a digest, and when it is asked for by name. */
function happened(
  core: Core,
  { step, named }: Planned,
  subject: string,
  options: SeriesOptions,
): RunResult | undefined {
  if (step.kind !== 'event' || options.mode === 'force') return undefined;
  const run = doneWithThisText(core, step, subject);
  if (run !== undefined && (!named || options.twice))
    return nothingToDo(run, step, subject, 'the one-time step has already run');
  return options.twice ? wouldRun(step, subject, "the one-time step hasn't run with this text") : undefined;
}

/** In a second run, what only shows something need not do so once more. */
function seen(
  core: Core,
  { step, named }: Planned,
  subject: string,
  options: SeriesOptions,
): RunResult | undefined {
  if (!options.twice || step.kind !== 'show' || named) return undefined;
  const run = doneWithThisText(core, step, subject);
  if (run === undefined) return undefined;
  return nothingToDo(run, step, subject, 'the step has already run and changes nothing');
}

/** The run by which the cell is done, unless that was another text. */
function doneWithThisText(core: Core, step: Step, subject: string): string | undefined {
  const folded = core.cells().folded({ step: step.id, subject });
  const isDone = folded.settled === 'done' && latest(folded)?.digest === step.digest;
  return isDone ? (folded.run?.started.run ?? newRunId()) : undefined;
}

const nothingToDo = (run: string, step: Step, subject: string, reason: string): RunResult => ({
  run,
  step: step.id,
  subject,
  outcome: 'proven',
  reason,
  durationMs: 0,
});

/** In a second run nothing may need to run. */
function again(core: Core, step: Step, subject: string, options: SeriesOptions): RunResult | undefined {
  if (!options.twice || step.kind !== 'step') return undefined;
  const stale = core.cells().stale({ step: step.id, subject });
  return stale === undefined ? undefined : wouldRun(step, subject, stale);
}

/** An event that the machines do to themselves in turn is a drill: the cluster bears it only while all others are well. */
const interrupts = (step: Step, subject: string): boolean =>
  step.kind === 'event' && hostOf(step, subject) === subject;

/** What runs on the other machines must stay up until the one before them is well again. */
const heldUp = (step: Step, subject: string, reason: string): RunResult => ({
  run: newRunId(),
  step: step.id,
  subject,
  outcome: 'refused',
  code: 'needs-unproven',
  reason,
  durationMs: 0,
});

const wouldRun = (step: Step, subject: string, why: string): RunResult => ({
  run: newRunId(),
  step: step.id,
  subject,
  outcome: 'check-failed',
  reason: `would run again: ${why}`,
  durationMs: 0,
});

/** What `runSeries` would run. */
export function preview(
  core: Core,
  selection: Selection,
): { step: string; subject: string; destroys?: string }[] {
  return expand(core.book, core.cells(), selection).flatMap(({ step, subjects }) =>
    subjects.map(subject => ({
      step: step.id,
      subject,
      ...(step.destroys !== undefined && { destroys: step.destroys }),
    })),
  );
}

/** Refuses options that contradict each other. */
export function assertSeries({ prove, twice, mode }: SeriesOptions): void {
  if (prove && twice) throw new KfsError('usage', "prove and twice can't be combined");
  if ((prove || twice) && mode !== 'run')
    throw new KfsError('usage', `${prove ? 'prove' : 'twice'} needs mode run`);
}
