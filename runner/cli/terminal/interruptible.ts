/** Work that Ctrl-C ends in order: it gets a signal, tidies up, and the command exits as an interrupted one. */
import { KfsError } from '../../../base/errors.ts';
import { onInterrupt } from '../../../base/interrupt.ts';

export async function interruptible<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const interrupt = new AbortController();
  const end = onInterrupt(() => interrupt.abort());
  try {
    return await work(interrupt.signal);
  } catch (error) {
    // What fails after the signal fails because of it.
    if (interrupt.signal.aborted)
      throw new KfsError('interrupted', 'interrupted; nothing was written', { cause: error });
    throw error;
  } finally {
    end();
  }
}
