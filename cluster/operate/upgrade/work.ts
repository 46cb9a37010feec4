/** The cells that an upgrade runs again. */
import { leavesOut } from '../../../runner/book/left-out.ts';
import type { Step } from '../../../runner/book/manifest.ts';
import type { Cell } from '../../../runner/events.ts';
import type { Cells } from '../../../runner/run/cells/derive.ts';
import { latest } from '../../../runner/run/cells/fold.ts';
import { type Book, type CellRef, keyOf } from '../../../runner/run/cells/subjects.ts';
import { expand } from '../../../runner/run/series/selection.ts';
import { MIGRATES_BEFORE } from '../../migrations/steps.ts';
import { ofLab } from '../../plan/plan.ts';
import { type Change, versionVariable } from './versions.ts';

/** Steps with these pass the mirror or the plan on, so another version may leave their copies behind. */
const COPIES = ['KFS_BUILD_ALL', 'KFS_BUILD_IMAGES', 'KFS_PLAN'];

const buildVariable = (component: string): string => `KFS_BUILD_${component.toUpperCase()}`;

/**
 * In the book's order: the stale cells, those that failed on the way, and all others that use a changed version. The
 * last ones run only if their check fails, such as that of a program whose file was replaced and put back. `adds`
 * includes the steps that this edition has added, and the migrations, each at its place.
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
  const keys = new Set(chosen.map(keyOf));
  const needs = chosen.flatMap(({ step, subject }) => cells.unmet(book.step(step)!, subject).flat());
  for (const ref of needs) if (latest(cells.folded(ref))) keys.add(keyOf(ref));
  if (adds) {
    const wanted = new Set([...needs, ...additions(book, cells)].map(keyOf));
    const missing = book.cells().filter(ref => wanted.has(keyOf(ref)) && !latest(cells.folded(ref)));
    for (const ref of missing) for (const key of withNeeds(book, cells, ref, keys) ?? []) keys.add(key);
  }
  const place = ({ step }: Cell) => {
    const before = MIGRATES_BEFORE[step];
    return book.manifest.steps.findIndex(({ id }) => id === (before ?? step)) - (before ? 0.5 : 0);
  };
  return cells
    .all()
    .filter(cell => keys.has(keyOf(cell)))
    .sort((a, b) => place(a) - place(b));
}

/** The settings that were never made, although the reader has passed their place, those that the book lists, and the migrations. */
function additions(book: Book, cells: Cells): Cell[] {
  const all = cells.all();
  const ran = all.filter(cell => latest(cells.folded(cell)));
  const position = new Map(book.manifest.steps.map(({ id }, index) => [id, index]));
  const isPassed = (step: Step, { subject }: Cell) => {
    const later = ran.filter(other => position.get(other.step)! > position.get(step.id)!);
    const inChapter = later.filter(other => book.step(other.step)!.chapter === step.chapter);
    // A machine that is still joining has nothing later to show.
    const hasComeThatFar = subject === 'workstation' || later.some(other => other.subject === subject);
    return inChapter.some(other => hasComeThatFar || other.subject === 'workstation');
  };
  return all.filter(cell => {
    const step = book.step(cell.step)!;
    if (latest(cells.folded(cell))) return false;
    if (step.undoes || book.manifest.added?.includes(step.id)) return true;
    const isChoice = step.handsMs || step.either || step.notRun || step.byHand || step.unless;
    return step.kind === 'step' && !isChoice && isPassed(step, cell);
  });
}

/**
 * The keys of a new cell, and of those that must run before it. Undefined if it would carry on where the reader has
 * stopped: with a machine that hasn't joined, or with a part of the book that is still to do.
 */
function withNeeds(book: Book, cells: Cells, ref: CellRef, planned: Set<string>): string[] | undefined {
  const step = book.step(ref.step)!;
  if (step.destroys || leavesOut('addition', step) || !belongs(cells, step, ref)) return undefined;
  if (step.labOnly && !ofLab(book.plan)) return undefined;
  if (ref.subject !== 'workstation' && !hasJoined(book, cells, ref.subject)) return undefined;
  const needs = cells.unmet(step, ref.subject, need => planned.has(keyOf(need))).flat();
  // A requirement changes nothing, so it comes along.
  const gates = needs.map(need =>
    book.step(need.step)!.kind === 'gate' ? withNeeds(book, cells, need, planned) : undefined,
  );
  return gates.includes(undefined) ? undefined : [keyOf(ref), ...gates.flatMap(keys => keys ?? [])];
}

const hasJoined = (book: Book, cells: Cells, machine: string): boolean =>
  book.manifest.steps.some(
    ({ id, on }) => on !== 'workstation' && latest(cells.folded({ step: id, subject: machine })),
  );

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
