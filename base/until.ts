import { setTimeout as sleep } from 'node:timers/promises';

export interface Patience {
  /** In milliseconds, like `pause`. */
  timeout: number;
  pause?: number;
  signal?: AbortSignal | undefined;
}

/** Resolves with the first truthy result of `condition`, or with undefined if it has none by the timeout. */
export async function until<T>(condition: () => T | Promise<T>, { timeout, pause = 1000, signal }: Patience) {
  for (const end = performance.now() + timeout; ; await sleep(pause, undefined, { signal })) {
    const result = await condition();
    if (result) return result;
    if (performance.now() >= end) return undefined;
  }
}
