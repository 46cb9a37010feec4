import { until } from '../until.ts';

/** Resolves with the first truthy result of `look`, and fails if there is none in time. */
export async function eventually<T>(look: () => T | Promise<T>, timeout = 120_000, pause = 20) {
  const found = await until(look, { timeout, pause });
  if (!found) throw new Error(`not within ${timeout} ms: ${look}`);
  return found;
}
