/** What the published book remembers of its reader, in the browser's storage. */
import { signal } from '@preact/signals';

export interface Saved {
  route?: string;
  /** The page of the route that was opened last. */
  last?: string;
  /** The pages that the reader has ticked. */
  done: string[];
}

export const BASE = import.meta.env.BASE_URL.replace(/\/*$/, '/');
/** Several books may share an origin. */
const KEY = `kfs.reader:${BASE}`;

/** Each field has its own key. Tabs don't take turns, so one that only opens a page must not write the ticks. */
function field(name: keyof Saved) {
  try {
    return JSON.parse(localStorage.getItem(`${KEY}:${name}`) ?? 'null') ?? undefined;
  } catch {
    return undefined;
  }
}

function read(): Saved {
  const done = field('done');
  return { route: field('route'), last: field('last'), done: Array.isArray(done) ? done : [] };
}

export const saved = signal(read());

/** False if the storage is blocked or full. The page then offers nothing that it would forget. */
export const canSave = signal(true);

export function save(change: (now: Saved) => Partial<Saved>): void {
  const changed = Object.entries(change(read()));
  try {
    // Even without a change, this shows whether the storage takes anything.
    localStorage.setItem(KEY, 'saved');
    for (const [name, value] of changed)
      localStorage.setItem(`${KEY}:${name}`, JSON.stringify(value ?? null));
  } catch {
    canSave.value = false;
  }
  saved.value = read();
}

// Another tab has written, or Back has brought this page out of the browser's cache.
for (const type of ['storage', 'pageshow'])
  addEventListener(type, () => {
    saved.value = read();
  });
