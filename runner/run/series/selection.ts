/** From what was asked for (steps, pages, chapters, parts) to cells in the book's order. Pure but for the cells' state. */

import type { Step } from '../../book/manifest.ts';
import { ofLab, type Plan } from '../../plan.ts';
import type { Cells } from '../cells/derive.ts';
import { latest } from '../cells/fold.ts';
import { type Book, type CellRef, keyOf } from '../cells/subjects.ts';
import type { Selection } from '../runner.ts';
import { chosenSteps } from './chosen.ts';

export interface Planned {
  step: Step;
  subjects: string[];
  /** Named itself, not by its page, chapter or part. */
  named: boolean;
}

/** Throws step-unknown for a name that the book does not have. */
export function expand(book: Book, cells: Cells, selection: Selection): Planned[] {
  const named = new Set(selection.what);
  const isSkipped = (step: Step) => (named.has(step.id) ? cells.barred(step) : cells.skipped(step));
  const steps = chosenSteps(book.manifest, selection, book.plan).filter(
    step => !isSkipped(step) && !isUnaskedDrill(step, book.plan, selection),
  );
  const outdated = selection.stale ? staleAndNew(book, cells) : undefined;
  const planned = steps.map(step => ({
    step,
    subjects: book
      .subjects(step.id)
      .filter(
        subject =>
          wanted(selection, step, subject) && (outdated?.has(keyOf({ step: step.id, subject })) ?? true),
      ),
    named: named.has(step.id),
  }));
  return oneOfEachAlternative(cells, planned, ofLab(book.plan)).filter(({ subjects }) => subjects.length > 0);
}

/** On real machines, a drill runs only by its own name, by its page's, or with `drills`. */
export const isUnaskedDrill = (
  { id, page, drill }: Step,
  plan: Plan | null,
  { what, from, to, drills }: Selection,
): boolean =>
  drill === true && !drills && !ofLab(plan) && ![...what, from, to].includes(id) && !what.includes(page);

/** Tells a person which drills a selection leaves out. Empty if there are none. */
export function leftOut(book: Book, cells: Cells, selection: Selection): string {
  const isOpen = (step: Step, subject: string) => {
    const status = cells.cell({ step: step.id, subject })?.status;
    return wanted(selection, step, subject) && (selection.stale ? status === 'stale' : status !== 'done');
  };
  const drills = chosenSteps(book.manifest, selection, book.plan).filter(
    step => step.drill && !step.asked && book.subjects(step.id).some(subject => isOpen(step, subject)),
  );
  const isUnasked = (step: Step) => isUnaskedDrill(step, book.plan, selection);
  const pages = new Set(
    drills.filter(step => isUnasked(step) && !cells.skipped(step)).map(({ page }) => page),
  );
  const skipped = drills.filter(step => !isUnasked(step) && book.skips(step)).map(({ id }) => id);
  return [
    pages.size > 0 &&
      `Drills are left out, because they cause failures on purpose. To do them, run their page (${[...pages].join(', ')}), or use \`kfs run --drills\`.`,
    skipped.length > 0 && `Skipped, because only lab machines can do it: ${skipped.join(', ')}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

function wanted(selection: Selection, step: Step, subject: string): boolean {
  if (selection.subjects && !selection.subjects.includes(subject)) return false;
  const isMeant = (each: CellRef) => each.step === step.id && each.subject === subject;
  return selection.cells?.some(isMeant) ?? true;
}

/** The stale cells, and the steps that the book has since put above them. Never the steps of another machine. */
function staleAndNew(book: Book, cells: Cells): Set<string> {
  const stale = cells.all().filter(({ status }) => status === 'stale');
  const added = stale.flatMap(({ step, subject }) =>
    cells
      .unproven(book.step(step)!, subject)
      .filter(need => [subject, 'workstation'].includes(need.subject) && cells.cell(need)?.status === 'todo'),
  );
  return new Set([...stale, ...added].map(keyOf));
}

/**
 * Of alternatives one is run for a subject: the one that is named, else the one that is proven, or was once, else the
 * first that we have run ourselves. A rehearsal for the lab is no alternative on other machines.
 */
function oneOfEachAlternative(cells: Cells, planned: Planned[], lab: boolean): Planned[] {
  const isFirst = ({ step, named }: Planned, subject: string): boolean => {
    if (step.either === undefined || named) return true;
    const others = planned.filter(
      each => each.step.either === step.either && each.subjects.includes(subject),
    );
    if (others.some(each => each.named)) return false;
    const proven = others.find(each => cells.proven({ step: each.step.id, subject }));
    const usable = others.filter(each => lab || !each.step.labOnly);
    const before = usable.find(each => latest(cells.folded({ step: each.step.id, subject })));
    const preferred = proven ?? before ?? usable.find(each => !each.step.notRun) ?? usable[0];
    return preferred?.step === step;
  };
  return planned.map(each => ({
    ...each,
    subjects: each.subjects.filter(subject => isFirst(each, subject)),
  }));
}
