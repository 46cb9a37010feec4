/** The cells that an upgrade runs again. */
import { leavesOut } from '../../book/left-out.ts';
import type { Step } from '../../book/manifest.ts';
import type { Cell } from '../../events.ts';
import type { Cells } from '../../run/cells/derive.ts';
import { latest } from '../../run/cells/fold.ts';
import { type Book, type CellRef, keyOf } from '../../run/cells/subjects.ts';
import { expand } from '../../run/series/selection.ts';
import { type Change, versionVariable } from './versions.ts';

/** Steps with these pass the mirror or the plan on, so another version may leave their copies behind. */
const COPIES = ['KFS_BUILD_ALL', 'KFS_BUILD_IMAGES', 'KFS_PLAN'];

const buildVariable = (component: string): string => `KFS_BUILD_${component.toUpperCase()}`;

/**
 * In the book's order: the stale cells, those that failed on the way, and all others that use a changed version. The
 * last ones run only if their check fails, such as that of a program whose file was replaced and put back. `adds`
 * includes the steps that this edition has added.
 */
export function workOf(book: Book, cells: Cells, changes: Change[], adds = false): Cell[] {
  const names = changes.flatMap(({ component }) => [
    versionVariable(component),
    buildVariable(component),
    ...COPIES,
  ]);
  const isAffected = (ref: CellRef, { kind, variables }: Step) =>
    kind === 'step' &&
    latest(cells.folded(ref)) !== undefined &&
    (cells.stale(ref) !== undefined || variables.some(name => names.includes(name)));
  const stale = expand(book, cells, { what: [], stale: true }).flatMap(({ step, subjects }) =>
    subjects.map(subject => ({ step: step.id, subject })),
  );
  const chosen = [...stale, ...book.cells().filter(ref => isAffected(ref, book.step(ref.step)!))].filter(
    ref => belongs(cells, book.step(ref.step)!, ref),
  );
  const needs = chosen.flatMap(({ step, subject }) => cells.unproven(book.step(step)!, subject));
  const keys = new Set([...chosen, ...needs.filter(ref => latest(cells.folded(ref)))].map(keyOf));
  for (const cell of adds ? additions(book, cells, needs) : [])
    if (cells.unmet(book.step(cell.step)!, cell.subject, ref => keys.has(keyOf(ref))).length === 0)
      keys.add(keyOf(cell));
  return cells.all().filter(cell => keys.has(keyOf(cell)));
}

/** The settings that were never made, although other work `needs` them, or a machine has come further in their chapter. */
function additions(book: Book, cells: Cells, needs: CellRef[]): Cell[] {
  const all = cells.all();
  const needed = new Set(needs.map(keyOf));
  return all.filter((cell, index) => {
    const step = book.step(cell.step)!;
    const isChoice =
      step.destroys || step.handsMs || step.either || step.notRun || leavesOut('addition', step);
    if (cell.status !== 'todo' || step.kind !== 'step' || isChoice || !belongs(cells, step, cell))
      return false;
    const isFurther = (other: Cell) =>
      other.subject === cell.subject &&
      book.step(other.step)!.chapter === step.chapter &&
      latest(cells.folded(other));
    return needed.has(keyOf(cell)) || (step.on !== 'workstation' && all.slice(index + 1).some(isFurther));
  });
}

const belongs = (cells: Cells, step: Step, { subject }: CellRef): boolean =>
  step.kind !== 'show' &&
  !leavesOut('upgrade', step) &&
  !cells.skipped(step) &&
  !cells.standIn(step, subject);

/** The cells that keep such copies. */
export const copiesOf = (book: Book, cells: Cells): Cell[] =>
  cells.all().filter(cell => {
    const step = book.step(cell.step)!;
    const keepsCopy = step.kind === 'step' && step.variables.includes('KFS_BUILD_ALL');
    return keepsCopy && latest(cells.folded(cell)) !== undefined && belongs(cells, step, cell);
  });
