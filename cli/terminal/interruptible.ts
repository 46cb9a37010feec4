/** Work that Ctrl-C ends in order: it gets a signal, tidies up, and the command exits as an interrupted one. */
import { KfsError } from '../../base/errors.ts';
import { onInterrupt } from '../../base/interrupt.ts';

/** Aborted by Ctrl-C, and by whoever asks this process to end. */
export function interruptSignal(): AbortSignal {
  const interrupt = new AbortController();
  onInterrupt(() => interrupt.abort());
  return interrupt.signal;
}

export async function interruptible<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const signal = interruptSignal();
  try {
    return await work(signal);
  } catch (error) {
    // What fails after the signal fails because of it.
    if (signal.aborted)
      throw new KfsError('interrupted', 'you stopped the command', {
        next: 'run the same command again to finish the work',
        cause: error,
      });
    throw error;
  }
}
