/** How the last attempt at an exercise stands, from the runs of its two steps. Pure. */
import type { Exercise } from '../../book/manifest.ts';
import { type ExerciseState, isGood } from '../../events.ts';
import type { History } from './history.ts';

export function exerciseState(
  history: History,
  { fault, solution }: Exercise,
  subject: string,
): ExerciseState {
  const runsOf = (step: string) =>
    history
      .entries(step, subject)
      .flatMap(({ run }) => (run && run.finished?.outcome !== 'refused' ? [run] : []));
  const broke = runsOf(fault).findLast(
    ({ started, finished }) => finished && started.mode !== 'check',
  )?.finished;
  if (!broke) return 'untried';
  const since = runsOf(solution).filter(({ finished }) => finished && finished.seq > broke.seq);
  const end = since.findIndex(({ finished }) => isGood(finished!.outcome));
  if (end < 0) return 'broken';
  // Nobody has solved a fault whose symptom never showed.
  if (!isGood(broke.outcome)) return 'untried';
  return since.slice(0, end + 1).every(({ started }) => started.mode === 'check') ? 'solved' : 'given up';
}
