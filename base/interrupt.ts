/** Ctrl-C, and whoever else asks this process to end. */

/** The terminal signals the whole group, and npm, npx and `timeout` then pass their own signal on: one Ctrl-C, two signals. */
const SAME_MS = 500;

/**
 * Calls `act` at the first of these signals; a later one ends the process at once. Returns what stops the waiting. After
 * `act` the command is on its way out, so the signals stay ours until it has ended.
 */
export function onInterrupt(
  act: (signal: NodeJS.Signals) => void,
  signals: readonly NodeJS.Signals[] = ['SIGINT', 'SIGTERM'],
): () => void {
  let first: number | undefined;
  const remove = () => {
    for (const signal of signals) process.off(signal, onSignal);
  };
  const onSignal = (signal: NodeJS.Signals) => {
    const now = performance.now();
    if (first === undefined) {
      first = now;
      act(signal);
    } else if (now - first > SAME_MS) {
      remove();
      process.kill(process.pid, signal);
    }
  };
  for (const signal of signals) process.on(signal, onSignal);
  return () => {
    if (first === undefined) remove();
  };
}
