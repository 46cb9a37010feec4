/** A trial of a slow suite: whether it finds anything wrong, printed as Node's own tests are. */

import { setTimeout as sleep } from 'node:timers/promises';
import { duration } from '../../base/duration.ts';
import { failure, type Outcome, PASSED } from '../harness/suite.ts';

/** One test. `trial` throws, or resolves with what is wrong. One that was interrupted isn't printed, and hasn't passed. */
export async function holds(
  title: string,
  signal: AbortSignal,
  trial: () => Promise<string[]>,
): Promise<Outcome> {
  const begun = Date.now();
  const wrong = await trial().catch((error: Error) => [error.message]);
  if (signal.aborted) return failure(`${title}: didn't end`);
  const lines = wrong.map(line => `    ${line.trimEnd().replaceAll('\n', '\n    ')}\n`);
  process.stdout.write(
    `${wrong.length === 0 ? '✔' : '✘'} ${title}  ${duration(Date.now() - begun)}\n${lines.join('')}`,
  );
  return wrong.length === 0 ? PASSED : failure(title);
}

/** Tries again until the attempt resolves. */
export async function until<T>(
  attempt: () => Promise<T>,
  signal?: AbortSignal,
  { timeout = 20 * 60_000, pause = 3000 } = {},
): Promise<T> {
  for (const end = Date.now() + timeout; ; await sleep(pause, undefined, { signal })) {
    try {
      return await attempt();
    } catch (error) {
      if (Date.now() > end) throw error;
    }
  }
}
