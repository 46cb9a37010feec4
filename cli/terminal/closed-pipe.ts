/** What happens when whoever read our output has gone: `kfs status | head` is no error, and has nothing more to do. */
import { EXIT } from '../exit.ts';

let react = (): void => process.exit(EXIT.ok);

/** For a command that must not just end: it does `work`, and exits with a code of its own. */
export function onClosedPipe(work: () => void): void {
  react = work;
}

export function closedPipe(error: NodeJS.ErrnoException): void {
  if (error.code !== 'EPIPE') throw error;
  react();
}
