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

function read(): Saved {
  try {
    const { route, last, done } = JSON.parse(localStorage.getItem(KEY) ?? '{}');
    return { route, last, done: Array.isArray(done) ? done : [] };
  } catch {
    return { done: [] };
  }
}

export const saved = signal(read());

/** False if the storage is blocked or full. The page then offers nothing that it would forget. */
export const canSave = signal(true);

export function save(change: (now: Saved) => Partial<Saved>): void {
  const now = read();
  try {
    localStorage.setItem(KEY, JSON.stringify({ ...now, ...change(now) }));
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
