/** A reader who has come to the end of the book, and has kept its examples. */

import type { JournalEvent } from '../../runner/events.ts';
import type { Book } from '../../runner/run/cells/subjects.ts';
import { inputsOf } from '../../runner/run/environment.ts';
import { statePaths } from '../../runner/state.ts';
import { CLUSTER_RULES } from '../plan/for-runner.ts';
import type { Plan } from '../plan/plan.ts';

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
    const run = `run-${at}`;
    const { kind, digest } = step;
    const told = { step: id, kind, subject, identity, digest, inputs: inputs(step, subject) };
    return [
      { type: 'run.started', at, run, ...told, mode: 'run', by: 'test' },
      { type: 'run.finished', at, run, outcome: 'done', reason: 'the check passes' },
    ];
  });
  return events.map((event, index) => ({ seq: index + 1, event }));
}
