/** Ends the program of a pseudo-terminal that has been closed. */
import type pty from 'node-pty';

const PAUSE_MS = 500;
const HANG_UPS = 10;

/**
 * Once isn't enough: a bash that gets the signal between its prompt and its wait for a key only notes it, and waits.
 * A program that outlasts all of them is killed. Call it only while the program runs.
 */
export function hangUp(terminal: ReturnType<typeof pty.spawn>): void {
  let sent = 0;
  const send = () => terminal.kill(sent++ < HANG_UPS ? 'SIGHUP' : 'SIGKILL');
  const again = setInterval(send, PAUSE_MS).unref();
  terminal.onExit(() => clearInterval(again));
  send();
}
