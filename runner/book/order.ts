/**
 * What must be proven before a step: the states and gates above it in its chapter, and what its `needs` name.
 * Of alternatives (`either="group"`) one is enough. Pure; which machines a place stands for is the caller's matter.
 */
import { KfsError } from '../../base/errors.ts';
import type { Manifest, Step } from './manifest.ts';

export interface Need {
  /** The step that is named, or stands above. */
  step: Step;
  /** Named by `needs`, not implied by the order of the chapter. */
  explicit: boolean;
  /** Itself and its alternatives: one of them, proven, is enough. */
  ways: Step[];
}

/** The step of that id; `step-unknown` when the book has none. */
export function stepById(manifest: Pick<Manifest, 'steps'>, id: string): Step {
  const step = findStep(manifest, id);
  if (step) return step;
  throw new KfsError('step-unknown', `the book has no step \`${id}\``, {
    next: '`kfs status` lists all steps',
  });
}

export const findStep = (manifest: Pick<Manifest, 'steps'>, id: string): Step | undefined =>
  indexOf(manifest.steps).byId.get(id);

interface Index {
  byId: Map<string, Step>;
  byChapter: Map<string, Step[]>;
  byGroup: Map<string | undefined, Step[]>;
  needs: Map<Step, readonly Need[]>;
}

/** Made once for a book's steps, which never change after they were compiled. */
const indexes = new WeakMap<readonly Step[], Index>();
function indexOf(steps: readonly Step[]): Index {
  if (!indexes.has(steps))
    indexes.set(steps, {
      // While lint looks at a book, two steps may have one id. The first counts.
      byId: new Map(steps.toReversed().map(step => [step.id, step])),
      byChapter: Map.groupBy(steps, ({ chapter }) => chapter),
      byGroup: Map.groupBy(steps, ({ either }) => either),
      needs: new Map(),
    });
  return indexes.get(steps)!;
}

/** What `needs` names, then the states and gates above in the chapter; none twice, and no alternative needs another. */
export function directNeeds(steps: readonly Step[], step: Step): readonly Need[] {
  const index = indexOf(steps);
  if (!index.needs.has(step)) index.needs.set(step, findNeeds(index, step));
  return index.needs.get(step)!;
}

function findNeeds({ byId, byChapter, byGroup }: Index, step: Step): Need[] {
  // The fault may have made any step drift, and the way out must stay open.
  if (step.exercise?.role === 'solution') return [];
  const named = step.needs.flatMap(id => byId.get(id) ?? []);
  const seen = new Set<Step>([step]);
  const groups = new Set(step.either === undefined ? [] : [step.either]);
  return [...named, ...above(byChapter.get(step.chapter) ?? [], step)].flatMap(needed => {
    const group = needed.either;
    if (seen.has(needed) || (group !== undefined && groups.has(group))) return [];
    seen.add(needed);
    if (group !== undefined) groups.add(group);
    const ways = group === undefined ? [needed] : byGroup.get(group)!;
    return [{ step: needed, explicit: named.includes(needed), ways }];
  });
}

function above(same: Step[], step: Step): Step[] {
  return (
    same
      .slice(0, same.indexOf(step))
      .filter(({ kind, later }) => !later && (kind === 'step' || kind === 'gate'))
      .filter(({ drill }) => !drill || step.drill)
      // The gate of a turn fails on an unwell machine, which the turn must still be able to repair.
      .filter(({ kind, turn }) => kind !== 'gate' || turn === undefined || turn !== step.turn)
      .filter(({ byHand }) => !byHand || step.handsMs !== undefined)
  );
}

/** A need of a step for one subject: of one of its ways, all cells must be proven. */
export interface CellNeed extends Omit<Need, 'ways'> {
  ways: { step: Step; subjects: string[] }[];
}

/**
 * What must be proven before `step` runs for `subject`. Of a needed step these cells count: the one of the same
 * subject, if the step has it (a certificate made `on="workstation" for="etcd"` has the machine as its subject, so a
 * step on that machine needs that machine's certificate); else all its cells (a step on the workstation after a step
 * on three machines stands on all three; a step on a new machine after one on `first` needs that one). What has no subject
 * under this plan is no way, and a need without any way is none.
 */
export function cellNeeds(
  steps: readonly Step[],
  step: Step,
  subject: string,
  subjectsOf: (step: Step) => string[],
): CellNeed[] {
  return directNeeds(steps, step)
    .map(need => ({
      ...need,
      ways: need.ways
        .map(way => cellsOf(way, subject, subjectsOf(way)))
        .filter(({ subjects }) => subjects.length > 0),
    }))
    .filter(({ ways }) => ways.length > 0);
}

const cellsOf = (step: Step, subject: string, subjects: string[]): CellNeed['ways'][number] => ({
  step,
  subjects: subjects.includes(subject) ? [subject] : subjects,
});
