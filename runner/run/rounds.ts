/** Runs what is left to do until nothing is: steps make others stale, which are then run as well. */
import type { CellRef } from './subjects.ts';

/** More often than this, something goes round in circles. */
const MOST_ROUNDS = 4;

/** `left` is asked again before each round. Resolves with whether nothing is left; a round that fails is the last. */
export async function inRounds(
  left: () => CellRef[],
  run: (cells: CellRef[]) => Promise<boolean>,
): Promise<boolean> {
  for (let round = 0; round < MOST_ROUNDS; round++) {
    const cells = left();
    if (cells.length === 0) return true;
    if (!(await run(cells))) return false;
  }
  return left().length === 0;
}
