import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';

/** Ends a server that a test has started. */
export async function end(child: ChildProcess, signal?: NodeJS.Signals): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  child.kill(signal);
  await once(child, 'exit');
}
