import { setTimeout as sleep } from 'node:timers/promises';
import type { Command } from 'commander';
import { formatError, KfsError } from '../../../../base/errors.ts';
import { onInterrupt } from '../../../../base/interrupt.ts';
import { Newcomers } from '../../../cluster/join/newcomers.ts';
import { type Waiting, waitingMachines } from '../../../cluster/join/waiting.ts';
import { openRunner, planOnDisk } from '../../../cluster/open.ts';
import { Armings } from '../../../install/arming.ts';
import { folderOf } from '../../../install/folder.ts';
import { machinesOf } from '../../../install/machines.ts';
import type { Runner } from '../../../run/runner.ts';
import { type Globals, globals } from '../../context.ts';
import { EXIT } from '../../exit.ts';
import { runSeries } from '../run.ts';

const LOOK_MS = 2000;

export function register(install: Command): void {
  install
    .command('join')
    .description(
      "run the book's steps on machines that were installed over the network, as soon as they answer (kfs start does the same)",
    )
    .option('--once', 'end when all armed machines have joined')
    .action(async (flags: { once?: boolean }, command: Command) => {
      process.exitCode = await letJoin(globals(command), flags.once ?? false);
    });
}

async function letJoin(at: Globals, once: boolean): Promise<number> {
  const tell = (line: string) => void (at.json || process.stdout.write(`${line}\n`));
  const interrupt = new AbortController();
  onInterrupt(() => interrupt.abort());
  const newcomers = new Newcomers({
    paths: at.paths,
    tell,
    run: async (runner, selection, title, destroy) => {
      tell(title);
      const code = await runSeries(runner, selection, { mode: 'run', destroy }, {}, at);
      if (code === EXIT.interrupted) interrupt.abort();
      return code === EXIT.ok;
    },
  });
  const configs = at.paths.os;
  const armings = () => {
    const plan = planOnDisk(at);
    return new Armings(folderOf(configs), plan ? () => machinesOf(plan) : undefined);
  };
  const look = () => waitingMachines(configs, planOnDisk(at) ?? null);
  tell(once ? 'waiting until all armed machines have joined' : 'waiting for new machines; Ctrl-C ends this');
  let told = '';
  while (!interrupt.signal.aborted) {
    // Before the others: a machine that has just received its config is no longer among these.
    const announced = once ? await armings().announced() : [];
    const waiting = await look();
    const due = await newcomers.due(waiting);
    if (once && announced.length + countOf(waiting) + due.behind.length === 0) return EXIT.ok;
    const problem = countOf(due) + due.behind.length > 0 ? await work(at, newcomers, due, look) : told;
    if (problem !== told && problem) tell(problem);
    told = problem;
    await sleep(LOOK_MS, undefined, { signal: interrupt.signal }).catch(() => {});
  }
  return EXIT.interrupted;
}

const countOf = ({ unprepared, installed }: Waiting): number => unprepared.length + installed.length;

/** Has the journal only while there's work, so that other commands can run between. Returns why it can't. */
async function work(
  at: Globals,
  newcomers: Newcomers,
  first: Waiting,
  look: () => Promise<Waiting>,
): Promise<string> {
  let runner: Runner;
  try {
    runner = await openRunner(at);
  } catch (error) {
    if (error instanceof KfsError) return formatError(error);
    throw error;
  }
  try {
    newcomers.begin(runner, first);
    while (newcomers.busy) {
      await Promise.race([newcomers.settled(), sleep(LOOK_MS)]);
      newcomers.begin(runner, await newcomers.due(await look()));
    }
    return '';
  } finally {
    await runner.close();
  }
}
