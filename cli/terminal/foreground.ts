/** Runs another program in the foreground of the terminal. */

import { execa } from 'execa';

/** Gives the terminal to another program: what would end us ends it, and its exit status is ours. Rejects when it does not start. */
export async function handTerminal([program, ...words]: string[]): Promise<void> {
  // Before it starts: it may be asked to end at once. Ctrl-C reaches it by itself, as often as it is typed.
  process.on('SIGINT', () => {}).on('SIGTERM', () => child.kill('SIGTERM'));
  const child = execa(program!, words, { stdio: 'inherit', reject: false, forceKillAfterDelay: false });
  const result = await child;
  if (child.pid === undefined) throw result.cause;
  process.exitCode = result.exitCode ?? 130;
}
