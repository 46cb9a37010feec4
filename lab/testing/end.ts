import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';

/** Ends a server that a test has started. */
export async function end(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  child.kill();
  await once(child, 'exit');
}
