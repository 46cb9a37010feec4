/** Times on the page Cluster, where seconds matter. */
import { unbroken } from '../../../base/duration.ts';

/** `1:05`. */
export function minutes(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

/** `7 s ago`, `2 min 5 s ago`. */
export const age = (ms: number): string =>
  `${ms < 10_000 ? `${Math.max(0, Math.floor(ms / 1000))}\u00a0s` : unbroken(ms)} ago`;
