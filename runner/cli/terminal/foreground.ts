/** What a command does with its terminal: Ctrl-C stops its work, or another program gets the terminal. */

import { execa } from 'execa';
import { KfsError } from '../../../base/errors.ts';
import { onInterrupt } from '../../../base/interrupt.ts';

/** Aborted by Ctrl-C, and by whoever asks this process to end; what is finished stays, what is half made is not taken for it. */
export function interruptible(): AbortSignal {
  const controller = new AbortController();
  const stop = () =>
    controller.abort(
      new KfsError('interrupted', 'you stopped the command', {
        next: 'run the same command again, which continues where it stopped',
      }),
    );
  onInterrupt(stop);
  return controller.signal;
}

/** Gives the terminal to another program: what would end us ends it, and its exit status is ours. Rejects when it does not start. */
export async function handTerminal([program, ...words]: string[]): Promise<void> {
  // Before it starts: it may be asked to end at once. Ctrl-C reaches it by itself, as often as it is typed.
  process.on('SIGINT', () => {}).on('SIGTERM', () => child.kill('SIGTERM'));
  const child = execa(program!, words, { stdio: 'inherit', reject: false, forceKillAfterDelay: false });
  const result = await child;
  if (child.pid === undefined) throw result.cause;
  process.exitCode = result.exitCode ?? 130;
}
