/** A question about the whole cluster, which any of several machines can answer. */
import { setTimeout as delay } from 'node:timers/promises';

const LOOK_MS = 200;

export interface AnyMachine<T> {
  /** The machines that could answer now. */
  candidates(): string[];
  ask(name: string, signal: AbortSignal): Promise<T>;
  limitMs: number;
}

/** Tries them in turn, beginning with the one that answered last. Throws the last failure if none answers. */
export function askingAny<T>(question: AnyMachine<T>, signal: AbortSignal): () => Promise<T> {
  let last: string | undefined;
  return async () => {
    let failure: unknown = new Error('no machine responds');
    for (const name of question.candidates().sort((a, b) => Number(b === last) - Number(a === last))) {
      try {
        const answer = await askOne(question, name, signal);
        last = name;
        return answer;
      } catch (error) {
        signal.throwIfAborted();
        failure = new Error(`${name}: ${(error as Error).message}`, { cause: error });
      }
    }
    throw failure;
  };
}

/** Gives up as soon as the machine is known to be gone. A request that is still connecting wouldn't notice a signal. */
async function askOne<T>(question: AnyMachine<T>, name: string, outer: AbortSignal): Promise<T> {
  const over = new AbortController();
  const signal = AbortSignal.any([outer, over.signal]);
  const giveUp = async (): Promise<never> => {
    const end = performance.now() + question.limitMs;
    while (performance.now() < end && question.candidates().includes(name))
      await delay(LOOK_MS, 0, { signal });
    throw new Error('no response in time');
  };
  try {
    return await Promise.race([giveUp(), question.ask(name, signal)]);
  } finally {
    over.abort();
  }
}
