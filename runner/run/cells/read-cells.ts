/** The state of every cell for those who only look; also while a runner works in the same directory. */

import type { Manifest, Step } from '../../book/manifest.ts';
import type { Cell } from '../../events.ts';
import { readJournal } from '../../journal/read-journal.ts';
import type { Plan } from '../../plan.ts';
import type { PlanRules } from '../../plan-rules.ts';
import type { StatePaths } from '../../state.ts';
import { inputsOf } from '../environment.ts';
import { Cells } from './derive.ts';
import { History } from './history.ts';
import { Book } from './subjects.ts';

interface Sources {
  manifest: Manifest;
  plan: Plan | null;
  rules: PlanRules;
  paths: StatePaths;
}

export const readCells = (options: Sources): Cell[] => withCells(options, cells => cells.all());

/** The cells can be asked only until `use` returns. */
export function withCells<T>(options: Sources, use: (cells: Cells, book: Book) => T): T {
  using journal = readJournal(options.paths);
  const book = new Book(options.manifest, options.plan, options.rules);
  const cells = new Cells({
    book,
    history: new History(journal.events()),
    inputs: inputsOf(book, options.paths),
    text: digest => journal.text(digest) as Step | undefined,
  });
  return use(cells, book);
}
