/**
 * A drill waits only for the services of its own chapter. A reader who comes from a shorter route already has those of
 * later chapters, and the next step would find them still starting, and fail or restart them.
 */
import type { Step } from '../../book/manifest.ts';
import { isGood } from '../../events.ts';
import type { runCell } from '../attempt/run-cell.ts';
import type { Core } from '../core.ts';
import type { SeriesOptions } from '../runner.ts';

export const takesMachineDown = ({ drill, reboots, handsMs }: Step): boolean =>
  drill === true && (reboots || handsMs !== undefined);

/**
 * Waits for the finished steps below the drill that declare a time to settle. The first that doesn't recover has
 * drifted, and ends the wait: the series repairs it when it gets there.
 */
export async function awaitRecovery(
  core: Core,
  drill: Step,
  { by, signal }: SeriesOptions,
  run: typeof runCell,
): Promise<void> {
  const { steps } = core.book.manifest;
  for (const step of steps.slice(steps.findIndex(({ id }) => id === drill.id) + 1)) {
    const isService = ['step', 'gate'].includes(step.kind) && step.settleMs > 0 && !step.drill;
    if (!isService || core.cells().skipped(step)) continue;
    for (const subject of core.book.subjects(step.id)) {
      const cell = { step: step.id, subject };
      if (signal?.aborted) return;
      if (!core.cells().proven(cell)) continue;
      const { outcome } = await run(core, { ...cell, digest: step.digest, mode: 'check', by, settles: true });
      if (!isGood(outcome)) return;
    }
  }
}
