import type { Command } from 'commander';
import { onInterrupt } from '../../../base/interrupt.ts';
import { setbackInWords } from '../../../cluster/operate/join/setbacks.ts';
import { watchForMachines } from '../../../cluster/operate/join/watch.ts';
import { type Globals, globals, teller } from '../../context.ts';
import { EXIT } from '../../exit.ts';
import { showSeries } from '../../terminal/series.ts';

export function register(install: Command): void {
  install
    .command('join')
    .description(
      "run the book's steps on machines that were installed over the network, as soon as they are reachable (kfs start does the same)",
    )
    .option('--once', 'exit when all armed machines have joined, or with status 1 if one is stuck')
    .action(async (flags: { once?: boolean }, command: Command) => {
      process.exitCode = await letJoin(globals(command), flags.once ?? false);
    });
}

async function letJoin(at: Globals, once: boolean): Promise<number> {
  const tell = teller(at);
  const interrupt = new AbortController();
  onInterrupt(() => interrupt.abort());
  tell(once ? 'waiting until all armed machines have joined' : 'waiting for new machines; Ctrl-C ends this');
  const stuck = await watchForMachines(at, {
    once,
    tell,
    signal: interrupt.signal,
    run: async (runner, selection, title, options) => {
      if (interrupt.signal.aborted) return { results: [], stopped: true };
      tell(title);
      const round = await showSeries(runner, selection, { mode: 'run', ...options }, {}, at);
      if (round.stopped) interrupt.abort();
      return round;
    },
  });
  if (interrupt.signal.aborted) return EXIT.interrupted;
  if (at.json) process.stdout.write(`${JSON.stringify({ type: 'join.ended', stuck })}\n`);
  else for (const one of stuck) process.stderr.write(`kfs: ${one.machine} ${setbackInWords(one)}\n`);
  return stuck.length > 0 ? EXIT.failed : EXIT.ok;
}
