/**
 * What the book has for machines that join a cluster: the steps that were done for others of their kind, and what the
 * others must do again because there are more machines now. When machines leave, only the latter. What the reader
 * hasn't reached yet stays for him, and so does what was stale before.
 */
import type { Step } from '../book/manifest.ts';
import type { Plan } from '../plan/plan.ts';
import type { Core } from './core.ts';
import { latest } from './fold.ts';
import { identityByName } from './history.ts';
import { asksForAll } from './needs.ts';
import { Book, type CellRef, hostOf, keyOf } from './subjects.ts';

const UNFINISHED: ReadonlySet<string> = new Set(['failed', 'interrupted', 'lost']);

/** Each call gives the cells that are left, in the book's order: steps make others stale. */
export function joining(
  core: Pick<Core, 'book' | 'cells' | 'cellsUnder' | 'history'>,
  names: string[],
): (off?: string[]) => CellRef[] {
  const isNew = ({ subject }: CellRef) => names.includes(subject);
  // Others on which nothing has run are as new, and have made the same steps stale.
  const before = core.cells();
  const begun = new Set(
    core.book.cells().flatMap(ref => {
      const isThere = hostOf(core.book.step(ref.step)!, ref.subject) === ref.subject;
      return isThere && latest(before.folded(ref)) ? [ref.subject] : [];
    }),
  );
  // One that hasn't come yet must not hold up these.
  const isLate = core.book.plan?.machines.some(({ name }) => !names.includes(name) && !begun.has(name));
  // The others know a machine that comes back, unless it was taken out of the cluster before; and of several new ones they
  // know the first, if something has interrupted its joining.
  const planned = core.book.plan?.machines.flatMap(({ name }) => (names.includes(name) ? [name] : [])) ?? [];
  const former = names.filter(name => wasThere(core, name));
  const firsts = planned.map((_name, at) => planned.slice(0, at));
  const staleWithout = (known: string[], there: Set<string>) => {
    const machines = core.book.plan?.machines.filter(({ name }) =>
      (names.includes(name) ? known : [...there]).includes(name),
    );
    return staleSince(core, core.book.plan && { ...core.book.plan, machines: machines ?? [] });
  };
  // One that is late may have its config already: then the others know it.
  const all = new Set(core.book.plan?.machines.map(({ name }) => name));
  const since = [...firsts, ...(former.length > 0 ? [former] : [])].flatMap(known =>
    (isLate ? [begun, all] : [begun]).map(there => staleWithout(known, there)),
  );
  const changed = (ref: CellRef) => since.some(isChanged => isChanged(ref));
  return (off = []) => {
    const cells = core.cells();
    const { steps, chapters } = core.book.manifest;
    const order = steps.map(({ id }) => id);
    const wasDone = (ref: CellRef) => latest(cells.folded(ref)) !== undefined;
    return core.book.cells().filter(ref => {
      const step = core.book.step(ref.step)!;
      // The machine is installed already.
      if (step.byHand) return false;
      if (!isNew(ref)) {
        // What happened once isn't repeated for others, and nobody is asked to install another one again.
        if (step.kind === 'event' || step.handsMs !== undefined) return false;
        if (off.includes(ref.subject) || ((isLate || off.length > 0) && asksForAll(step))) return false;
        // What was begun for the new machine and failed is no longer stale, but still left.
        return changed(ref) || (wasDone(ref) && UNFINISHED.has(cells.cell(ref)?.status ?? ''));
      }
      if (cells.cell(ref)?.status === 'done' || isDrill(step, steps) || isLesson(step)) return false;
      const others = (id: string) => core.book.subjects(id).filter(subject => !names.includes(subject));
      const doneForOthers = (id: string) => others(id).some(subject => wasDone({ step: id, subject }));
      if (doneForOthers(step.id)) return true;
      // The reader went past it with a single machine, for which it isn't.
      if (step.several)
        return below(chapters.find(own => own.steps.includes(step.id))!.steps, step).some(doneForOthers);
      // What only new machines need was never done for others, so what stands below it tells how far the reader is.
      return others(step.id).length === 0 && below(order, step).some(doneForOthers);
    });
  };
}

const below = (steps: string[], { id }: Step): string[] => steps.slice(steps.indexOf(id) + 1);

/** Whether steps ran on another machine of this name. */
function wasThere({ book, history }: Pick<Core, 'book' | 'history'>, name: string): boolean {
  const own = [history.identity(name), identityByName(name)];
  return book
    .cells()
    .filter(({ subject }) => subject === name)
    .flatMap(({ step, subject }) => history.entries(step, subject))
    .some(({ run }) => run && [...run.identities].some(identity => !own.includes(identity)));
}

/** The same for those that stay, after machines were removed from the plan that was there before. */
export function leaving(core: Pick<Core, 'book' | 'cells' | 'cellsUnder'>, before: Plan): () => CellRef[] {
  const changed = staleSince(core, before);
  return () => core.book.cells().filter(changed);
}

/** Whether a cell is stale now and wasn't under another plan. */
function staleSince(core: Pick<Core, 'book' | 'cells' | 'cellsUnder'>, plan: Plan | null) {
  const stale = new Set(
    core
      .cellsUnder(new Book(core.book.manifest, plan))
      .all()
      .flatMap(cell => (cell.status === 'stale' ? [keyOf(cell)] : [])),
  );
  return (ref: CellRef): boolean => core.cells().cell(ref)?.status === 'stale' && !stale.has(keyOf(ref));
}

/** An event on a page where somebody pulls the plugs of machines. An installation by hand is no event. */
const isDrill = ({ kind, page }: Step, steps: Step[]): boolean =>
  kind === 'event' &&
  steps.some(other => other.page === page && other.kind === 'event' && other.handsMs !== undefined);

/** What the reader has looked at or tried on the first machine. A replacement for it is complete without that. */
const isLesson = ({ kind, on, for: role, several }: Step): boolean =>
  (role ?? on) === 'first' && (kind === 'show' || (kind === 'event' && !several));
