/** Whether the journal leaves something to do for a cell, and why. */
import { onlyTeaches } from '../../book/left-out.ts';
import type { Step } from '../../book/manifest.ts';
import { newRunId } from '../attempt/run-cell.ts';
import { latest } from '../cells/fold.ts';
import type { Core } from '../core.ts';
import type { Planned } from './selection.ts';

/** The run by which the cell is done. Only for a lesson may that have been another text. */
export function finishedBy(core: Core, step: Step, subject: string): string | undefined {
  const folded = core.cells().folded({ step: step.id, subject });
  const isDone =
    folded.settled === 'done' &&
    (onlyTeaches(step) || core.cells().isSame(latest(folded)?.digest ?? '', step.digest));
  return isDone ? (folded.run?.started.run ?? newRunId()) : undefined;
}

/** Why a run has work for the cell. Undefined if it would at most run the check. */
export function whyDue(core: Core, { step, named }: Planned, subject: string): string | undefined {
  const [cells, ref] = [core.cells(), { step: step.id, subject }];
  const stale = cells.stale(ref);
  if (step.kind === 'step' || step.kind === 'gate') {
    if (cells.proven(ref)) return undefined;
  } else if (finishedBy(core, step, subject) !== undefined) {
    if (named) return 'you named it';
    if (step.kind === 'event' || stale === undefined) return undefined;
  }
  const { settled, current, reason } = cells.folded(ref);
  if (current && current.started.mode !== 'check') return 'still running';
  if (settled === 'done') return `stale: ${stale}`;
  return settled === 'todo' ? reason : `${settled}: ${reason}`;
}
