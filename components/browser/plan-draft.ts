/** The reader's unsaved changes to the plan, and the file on which they were made. Pure. */
import type { PlanEdit, PlanValue, PlanView } from '../../cluster/services/messages.ts';
import { labelOf } from './plan-edits.ts';

export interface Draft {
  /** `typed` is the field's text, with its blanks and commas. */
  edits: (PlanEdit & { typed?: string })[];
  /** The file as the reader last saw it. Typing never changes this. */
  base?: Pick<PlanView, 'digest' | 'saved'>;
}

export const NO_DRAFT: Draft = { edits: [] };

export const keyOf = (path: PlanEdit['path']): string => path.map(key => `${JSON.stringify(key)}/`).join('');
export const editsOf = ({ edits }: Draft): PlanEdit[] => edits.map(({ path, value }) => ({ path, value }));

/** An edit replaces the earlier ones of its field, or of its item. Removing a new item leaves nothing. */
export function withEdit(draft: Draft, { digest, saved }: PlanView, edit: Draft['edits'][number]): Draft {
  const last = edit.path.at(-1);
  const isUndone = edit.value === null && typeof last === 'object' && last.item.startsWith('+');
  const others = draft.edits.filter(({ path }) => !keyOf(path).startsWith(keyOf(edit.path)));
  const edits = isUndone ? others : [...others, edit];
  return edits.length > 0 ? { edits, base: draft.base ?? { digest, saved } } : NO_DRAFT;
}

/** What somebody else has changed since the draft began. Undefined if the file is the same. */
export function conflictOf({ base }: Draft, view: PlanView): string[] | undefined {
  if (!base || base.digest === view.digest) return undefined;
  const changes = changesBetween(base.saved, view.saved, [], '');
  return changes.length > 0 ? changes : ['Only its comments or its layout have changed.'];
}

/** The reader has seen the other change. Edits to an item that it has removed go with that item. */
export function rebased({ edits }: Draft, { digest, saved, gone }: PlanView): Draft {
  const kept = edits.filter(
    ({ path }) => !path.some(key => typeof key === 'object' && gone.includes(key.item)),
  );
  return kept.length > 0 ? { edits: kept, base: { digest, saved } } : NO_DRAFT;
}

type Value = PlanValue | undefined;

/** A group's fields by their keys, or a list's items by their names. */
function partsOf(value: Value): Map<string, PlanValue> | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  if (!Array.isArray(value)) return new Map(Object.entries(value));
  const named = new Map(value.map(item => [String(partsOf(item)?.get('name') ?? ''), item]));
  return named.has('') || named.size < value.length ? undefined : named;
}

function changesBetween(before: Value, after: Value, path: string[], item: string): string[] {
  if (JSON.stringify(before) === JSON.stringify(after)) return [];
  const [old, now] = [partsOf(before), partsOf(after)];
  if (old && now)
    return [...new Set([...old.keys(), ...now.keys()])].flatMap(key =>
      Array.isArray(after)
        ? changesBetween(old.get(key), now.get(key), [], key)
        : changesBetween(old.get(key), now.get(key), [...path, key], item),
    );
  const name = [path.length > 0 && labelOf(path), item].filter(Boolean).join(' of ');
  const text = (value: Value) => `\`${typeof value === 'string' ? value : JSON.stringify(value)}\``;
  if (after === undefined) return [`${name} was removed.`];
  if (before === undefined) return [`${name} was added${now ? '' : `: ${text(after)}`}.`];
  return [`${name} was ${text(before)}, and is now ${text(after)}.`];
}
