/** A reader who has come to the end of the book, and has kept its examples. */

import type { Step } from '../../runner/book/manifest.ts';
import type { JournalEvent, Outcome, RunStarted } from '../../runner/events.ts';
import type { Book } from '../../runner/run/cells/subjects.ts';
import { inputsOf } from '../../runner/run/environment.ts';
import { statePaths } from '../../runner/state.ts';
import { CLUSTER_RULES } from '../plan/for-runner.ts';
import type { Plan } from '../plan/plan.ts';

type Told = Pick<RunStarted, 'run' | 'subject' | 'identity' | 'inputs'> & Partial<RunStarted>;

/** The events of one run. Without an outcome, it stays open. */
export function runOf({ id, kind, digest }: Step, told: Told, outcome?: Outcome): JournalEvent[] {
  const { run, at = 0 } = told;
  const started = {
    type: 'run.started',
    at,
    step: id,
    kind,
    digest,
    mode: 'run',
    by: 'test',
    ...told,
  } as const;
  return outcome ? [started, { type: 'run.finished', at, run, outcome, reason: '' }] : [started];
}

/** A journal in which each cell was run once, in the book's order. `seen`: identities of machines that were seen before. */
export function everythingDone(
  book: Book,
  plan: Plan,
  seen: Record<string, string> = {},
): { seq: number; event: JournalEvent }[] {
  const inputs = inputsOf({ plan, rules: CLUSTER_RULES }, statePaths('/nowhere'));
  const events = book.cells().flatMap(({ step: id, subject }, at): JournalEvent[] => {
    const step = book.step(id)!;
    if (id === book.manifest.hooks.examples || step.asked || step.undoes || step.unless) return [];
    const identity = subject === 'workstation' ? subject : (seen[subject] ?? `plan:${subject}`);
    return runOf(step, { at, run: `run-${at}`, subject, identity, inputs: inputs(step, subject) }, 'done');
  });
  return events.map((event, index) => ({ seq: index + 1, event }));
}
