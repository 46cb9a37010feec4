/** What must be proven before a cell, and what its result stands on: `cellNeeds` of the book, remembered. */

import type { Step } from '../../book/manifest.ts';
import { cellNeeds } from '../../book/order.ts';
import { CellMap } from './cell-map.ts';
import type { Book, CellRef } from './subjects.ts';

export interface Need {
  step: Step;
  /** Named by `needs`, not implied by the order of the chapter. */
  explicit: boolean;
  /** One of these lists is enough, each of which must hold in full; more than one for alternatives. */
  ways: CellRef[][];
}

/** Remembered for as long as the book is: it changes with nothing else. */
export function needsOf(book: Book, step: Step, subject: string): Need[] {
  if (!remembered.has(book)) remembered.set(book, new CellMap());
  const ofBook = remembered.get(book)!;
  const ref = { step: step.id, subject };
  return ofBook.get(ref) ?? ofBook.set(ref, findNeeds(book, step, subject));
}

const remembered = new WeakMap<Book, CellMap<Need[]>>();

const findNeeds = (book: Book, step: Step, subject: string): Need[] =>
  cellNeeds(book.manifest.steps, step, subject, one => book.subjects(one.id)).map(need => ({
    ...need,
    ways: need.ways.map(way => way.subjects.map(each => ({ step: way.step.id, subject: each }))),
  }));
