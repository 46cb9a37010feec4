/** Many machines without one: a journal as if each had done its part of the book. */

import type { Manifest } from '../../runner/book/manifest.ts';
import type { CellStatus, Outcome } from '../../runner/events.ts';
import { openJournal } from '../../runner/journal/journal.ts';
import { Book } from '../../runner/run/cells/subjects.ts';
import { inputsOf } from '../../runner/run/environment.ts';
import type { StatePaths } from '../../runner/state.ts';
import { CLUSTER_RULES } from '../plan/for-runner.ts';
import type { Plan } from '../plan/plan.ts';
import { runOf } from './finished.ts';

const OUTCOMES: Partial<Record<CellStatus, Outcome>> = {
  done: 'done',
  failed: 'check-failed',
  interrupted: 'interrupted',
};

/** `stateOf` says how each cell shall look; `running` stays open, and `todo` leaves no trace. */
export function writeFleet(
  { manifest, plan, paths }: { manifest: Manifest; plan: Plan; paths: StatePaths },
  stateOf: (step: string, subject: string) => CellStatus,
): void {
  const journal = openJournal(paths);
  const inputs = inputsOf({ plan, rules: CLUSTER_RULES }, paths);
  const book = new Book(manifest, plan, CLUSTER_RULES);
  let at = Date.now() - 3_600_000;
  try {
    for (const { step: id, subject } of book.cells()) {
      const status = stateOf(id, subject);
      if (status === 'todo') continue;
      const step = book.step(id)!;
      const run = `${String(at++).padStart(14, '0')}-fleet`;
      const identity = subject === 'workstation' ? subject : `plan:${subject}`;
      const told = { at, run, subject, identity, inputs: inputs(step, subject) };
      for (const event of runOf(step, told, OUTCOMES[status])) journal.append(event);
    }
  } finally {
    journal.close();
  }
}
