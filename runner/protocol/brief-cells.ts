/**
 * A page counts the whole book's cells, but shows the details of its own steps only. THIS FILE IS IMPORTED IN BOTH
 * SERVER- AND BROWSER-SIDE CODE.
 */
import type { CellStatus } from '../events.ts';
import type { CellView } from './views.ts';

/** Neighboring cells of one step, without their runs, times, and reasons. */
export interface BriefCells {
  step: string;
  status: CellStatus;
  subjects: string[];
}

/** Any page may name a cell in another state, and say why. */
const ONLY_COUNTED = new Set<CellStatus>(['todo', 'done', 'skipped', 'stale']);

export function shorten(cells: (CellView | BriefCells)[], shown: ReadonlySet<string>) {
  const short: (CellView | BriefCells)[] = [];
  let last: BriefCells | undefined;
  for (const cell of cells) {
    const { step, status } = cell;
    if ('subjects' in cell || shown.has(step) || !ONLY_COUNTED.has(status) || cell.exercise) {
      short.push(cell);
      last = undefined;
    } else if (last?.step === step && last.status === status) last.subjects.push(cell.subject);
    else {
      last = { step, status, subjects: [cell.subject] };
      short.push(last);
    }
  }
  return short;
}

export const expand = (cells: (CellView | BriefCells)[]): CellView[] =>
  cells.flatMap(cell =>
    'subjects' in cell
      ? cell.subjects.map(subject => ({ step: cell.step, subject, status: cell.status, reason: '' }))
      : cell,
  );
