/** Fetches the rows of What can go wrong when they're first needed. After a failure, the next call tries again. */
import type { Trouble } from '../../runner/book/manifest.ts';

let loading: Promise<Trouble[] | undefined> | undefined;

/** Undefined if the file didn't load. `base` ends with a slash. */
export function loadTroubles(base: string): Promise<Trouble[] | undefined> {
  loading ??= fetch(`${base}troubles.json`, { signal: AbortSignal.timeout(15_000) })
    .then(response => (response.ok ? response.json() : Promise.reject()))
    .catch(() => {
      loading = undefined;
    });
  return loading;
}
