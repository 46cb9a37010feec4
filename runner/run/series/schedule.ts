/** In which order a series visits the machines: side by side for one step, or one after the other for a turn. */
import type { Step } from '../../book/manifest.ts';
import { isGood } from '../../events.ts';
import { withoutRun } from '../attempt/run-cell.ts';
import type { Core } from '../core.ts';
import { problemsOf } from '../health.ts';
import type { RunResult, SeriesOptions } from '../runner.ts';
import { interrupts, isHalfway, takesTurn } from '../turns.ts';
import type { Failures } from './failures.ts';
import type { Planned } from './selection.ts';

export interface Work {
  core: Core;
  /** How many machines at once. */
  parallel: number;
  options: SeriesOptions;
  failed: Failures;
  isWanted(planned: Planned, subject: string): boolean;
  run(planned: Planned, subject: string): Promise<RunResult>;
  record(result: RunResult): void;
}

const subjectsLeft = (work: Work, planned: Planned): string[] =>
  planned.subjects.filter(subject => !work.failed.at(subject) && work.isWanted(planned, subject));

export async function sideBySide(work: Work, planned: Planned): Promise<void> {
  const queue = subjectsLeft(work, planned);
  const workers = Array.from({ length: work.parallel }, async () => {
    while (queue.length > 0 && !work.options.signal?.aborted)
      work.record(await work.run(planned, queue.shift()!));
  });
  await Promise.all(workers);
}

/** First installations go first, side by side. After a failure, the remaining machines stay as they are. */
export async function runTurn(work: Work, turn: Planned[]): Promise<void> {
  const { core, failed, options } = work;
  // The engine tests a gate before each machine anyway. As a cell, it records that the machine is well afterwards.
  const steps = turn.toSorted(
    (one, other) => Number(one.step.kind === 'gate') - Number(other.step.kind === 'gate'),
  );
  const serial = new Set(
    steps.flatMap(one => subjectsLeft(work, one).filter(subject => takesTurn(core, one.step, subject))),
  );
  for (const planned of steps)
    await sideBySide(work, {
      ...planned,
      subjects: planned.subjects.filter(subject => !serial.has(subject)),
    });

  const unwell = steps
    .flatMap(({ step, subjects }) => (step.drill ? subjects : []))
    .find(subject => failed.at(subject));
  let obstacle = unwell && `this step interrupts a machine, and an earlier step failed on ${unwell}`;
  for (const subject of await unwellFirst(work, steps, [...serial])) {
    for (const planned of steps) {
      if (options.signal?.aborted) return;
      if (!subjectsLeft(work, planned).includes(subject)) continue;
      const result = obstacle ? heldUp(planned.step, subject, obstacle) : await work.run(planned, subject);
      work.record(result);
      if (!isGood(result.outcome))
        obstacle ||= `this step runs on one machine at a time, and it ${result.outcome === 'refused' ? "didn't begin" : 'failed'} on ${subject}`;
    }
  }
}

/** No other machine could begin before these have finished. */
async function unwellFirst({ core, options }: Work, turn: Planned[], subjects: string[]): Promise<string[]> {
  const willInterrupt = (step: Step, subject: string) =>
    (options.mode === 'force' || !core.cells().proven({ step: step.id, subject })) &&
    interrupts(core, step, subject);
  const step = turn.find(one => one.subjects.some(subject => willInterrupt(one.step, subject)))?.step;
  if (subjects.length < 2 || !step || step.drill) return subjects;
  const unwell = (await problemsOf(core, step, subjects, options.signal)).map(({ machine }) => machine);
  return [
    ...new Set([...unwell, ...subjects.filter(subject => isHalfway(core, step, subject)), ...subjects]),
  ];
}

/** What runs on the other machines must stay up until the one before them is well again. */
const heldUp = (step: Step, subject: string, reason: string): RunResult =>
  withoutRun(step, subject, { outcome: 'refused', code: 'needs-unproven', reason });
