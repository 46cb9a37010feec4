/** Whether anybody follows a run that the journal has as running. That changes too often to be an event. */
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Cell } from '../events.ts';
import type { StatePaths } from '../state.ts';
import { hasOwner } from './owner.ts';

const markOf = (paths: StatePaths, run: string): string => join(paths.transcripts, `${run}.silent`);

export function noteSilence(paths: StatePaths, run: string, isSilent: boolean): void {
  try {
    if (isSilent) writeFileSync(markOf(paths, run), '');
    else rmSync(markOf(paths, run), { force: true });
  } catch {
    // The mark only informs, so a full disk must not end the run.
  }
}

/** The cell as another process than the runner should show it. */
export function withLink(paths: StatePaths, cell: Cell): Cell {
  if (cell.status !== 'running') return cell;
  if (!hasOwner(paths.journal))
    return {
      ...cell,
      reason: `no runner follows it, so it may have ended: \`kfs run ${cell.step}\` finds out`,
    };
  if (cell.run === undefined || !existsSync(markOf(paths, cell.run))) return cell;
  return { ...cell, status: 'lost', reason: "its machine doesn't respond, and the runner is reconnecting" };
}
