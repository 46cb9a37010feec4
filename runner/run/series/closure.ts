/** Completes a choice of cells with everything that they need, so that the engine refuses none of them. */
import type { Cells } from '../cells/derive.ts';
import { type Book, type CellRef, keyOf } from '../cells/subjects.ts';

export interface Closed {
  /** In the book's order. Each need of each cell is proven or among them. */
  cells: CellRef[];
  /** The first cell with a need that is excluded. The list ends before it, because later chapters build on it. */
  blocked?: { cell: CellRef; need: CellRef };
}

export function closeUnderNeeds(
  book: Book,
  cells: Cells,
  wanted: CellRef[],
  isExcluded: (ref: CellRef) => boolean,
): Closed {
  const chosen = new Set<string>();
  const isChosen = (ref: CellRef) => chosen.has(keyOf(ref));
  // A machine that has installed itself needs no stick.
  const isMet = (ref: CellRef) => isChosen(ref) || book.step(ref.step)!.byHand === true;

  /** Adds a cell after its needs, or returns the excluded need. The book's compiler refuses cycles. */
  const add = (ref: CellRef): CellRef | undefined => {
    const nextNeed = () => cells.unmet(book.step(ref.step)!, ref.subject, isMet)[0];
    for (let candidates = nextNeed(); candidates; candidates = nextNeed()) {
      const allowed = candidates.find(candidate => !isExcluded(candidate));
      const excluded = allowed ? add(allowed) : candidates[0];
      if (excluded) return excluded;
    }
    chosen.add(keyOf(ref));
    return undefined;
  };

  for (const cell of wanted) {
    const size = chosen.size;
    const need = add(cell);
    if (!need) continue;
    // Half of an upgrade would be of no use, so the other needs of this cell don't run either.
    for (const key of [...chosen].slice(size)) chosen.delete(key);
    return { cells: book.cells().filter(isChosen), blocked: { cell, need } };
  }
  return { cells: book.cells().filter(isChosen) };
}
