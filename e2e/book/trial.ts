/** A trial of a slow suite: whether it finds anything wrong, printed as Node's own tests are. */
import { setTimeout as sleep } from 'node:timers/promises';
import { duration } from '../../base/duration.ts';

/** `trial` resolves with what is wrong. One that was interrupted is not printed, and its answer means nothing. */
export async function holds(
  title: string,
  signal: AbortSignal,
  trial: () => Promise<string[]>,
): Promise<boolean> {
  const begun = Date.now();
  const wrong = await trial().catch((error: Error) => [error.message]);
  if (signal.aborted) return false;
  const lines = wrong.map(line => `    ${line.trimEnd().replaceAll('\n', '\n    ')}\n`);
  process.stdout.write(
    `${wrong.length === 0 ? '✔' : '✘'} ${title}  ${duration(Date.now() - begun)}\n${lines.join('')}`,
  );
  return wrong.length === 0;
}

const LIMIT_MS = 20 * 60_000;

/** Tries again until the attempt resolves. */
export async function until<T>(attempt: () => Promise<T>, signal: AbortSignal): Promise<T> {
  for (const end = Date.now() + LIMIT_MS; ; await sleep(3000, undefined, { signal })) {
    try {
      return await attempt();
    } catch (error) {
      if (Date.now() > end) throw error;
    }
  }
}
