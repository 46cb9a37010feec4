/** From the form's edits, which name the items of a list, to positions in the file as it is now. Pure. */
import type { PlanEdit, PlanValue, PlanView } from './messages.ts';

type Placed = { path: (string | number)[]; value: PlanValue | null };

export function placeEdits(
  fields: PlanView['fields'],
  edits: PlanEdit[],
): Pick<PlanView, 'items' | 'gone'> & { placed: Placed[] } {
  const items = new Map(listsIn(fields, []));
  const gone = new Set<string>();
  const placed = edits.flatMap(({ path, value }): Placed[] => {
    const at = path.findIndex(key => typeof key !== 'string');
    const keys = path.filter(key => typeof key === 'string');
    const named = path[at];
    if (typeof named !== 'object') return [{ path: keys, value }];
    const [list, inner] = [keys.slice(0, at), keys.slice(at)];
    const names = items.get(list.join('.')) ?? [];
    items.set(list.join('.'), names);
    const isWhole = inner.length === 0;
    if (isWhole && value !== null && named.item.startsWith('+') && !names.includes(named.item))
      names.push(named.item);
    const index = names.indexOf(named.item);
    const removes = isWhole && value === null;
    if (index < 0) {
      if (!removes) gone.add(named.item);
      return [];
    }
    if (removes) names.splice(index, 1);
    // An empty list would keep its group in the file.
    return [{ path: names.length === 0 ? list : [...list, index, ...inner], value }];
  });
  return { placed, items: Object.fromEntries(items), gone: [...gone] };
}

function listsIn(value: PlanValue | null, path: string[]): [string, string[]][] {
  if (Array.isArray(value)) return [[path.join('.'), namesOf(value)]];
  if (value === null || typeof value !== 'object') return [];
  return Object.entries(value).flatMap(([key, inner]) => listsIn(inner, [...path, key]));
}

/** In a broken file, an item may lack a name of its own. */
function namesOf(list: PlanValue[]): string[] {
  const names = list.map(item => (item as { name?: unknown } | null)?.name);
  return names.map((name, at) =>
    typeof name === 'string' && /^\w/.test(name) && names.indexOf(name) === names.lastIndexOf(name)
      ? name
      : `#${at + 1}`,
  );
}
