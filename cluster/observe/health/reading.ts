/** One question that is asked again and again. It has at most one request under way, and waits for no other question. */
import { setTimeout as delay } from 'node:timers/promises';

const NAP_MS = 100;
export const LONGEST_REST_MS = 40_000;

/** The last answer outlives a failure, so that it can be shown with its age. */
export interface Reading<T> {
  value?: T;
  /** When `value` came. */
  at?: number;
  /** Why the last request failed. Absent if it didn't. */
  problem?: Error;
  /** When the last request that has ended began. */
  askedAt?: number;
}

/** Longer than the longest rest and a slow answer, so that a busy cluster doesn't flicker. */
const OUTDATED_MS = LONGEST_REST_MS + 20_000;

export const isCurrent = ({ at = 0, problem }: Reading<unknown>, now: number): boolean =>
  !problem && now - at <= OUTDATED_MS;

export interface Question<T> {
  ask(): Promise<T>;
  /** Whether to ask now. `idleMs` is the time since the last request ended, and infinite before the first. */
  due(idleMs: number, reading: Reading<T>): boolean;
}

/** Returns the reading, which it keeps up to date until the signal. */
export function keepReading<T>(question: Question<T>, signal: AbortSignal): Reading<T> {
  const reading: Reading<T> = {};
  const loop = async () => {
    let ended = -Infinity;
    while (!signal.aborted) {
      if (question.due(performance.now() - ended, reading)) {
        await read(question, reading);
        ended = performance.now();
      }
      await delay(NAP_MS);
    }
  };
  // The first `due` may refer to what the caller is still constructing.
  queueMicrotask(() => void loop());
  return reading;
}

/** A machine that took long to answer may be busy, and gets twice that time to itself. */
export function hasRested(
  { askedAt = 0, at = 0 }: Reading<unknown>,
  idleMs: number,
  pauseMs: number,
): boolean {
  return idleMs >= Math.max(pauseMs, Math.min(2 * (at - askedAt), LONGEST_REST_MS));
}

async function read<T>(question: Question<T>, reading: Reading<T>): Promise<void> {
  const askedAt = Date.now();
  try {
    reading.value = await question.ask();
    reading.at = Date.now();
    delete reading.problem;
  } catch (error) {
    reading.problem = error as Error;
  }
  reading.askedAt = askedAt;
}
