/** `kfs install away` and `back`: the cluster installs new machines while the workstation is off. */
import type { Command } from 'commander';
import { loadPlan } from '../../../cluster/plan/load.ts';
import { handedOverSince } from '../../../runner/journal/handover.ts';
import type { StatePaths } from '../../../runner/state.ts';
import { globals, teller } from '../../context.ts';

const transfer = () => import('../../../cluster/operate/handover/transfer.ts');

export function register(install: Command): void {
  install
    .command('away')
    .description('let the cluster install machines while this computer is off, with your plan and keys')
    .action(async (_flags: object, command: Command) => report(command, (await transfer()).handOver));
  install
    .command('back')
    .description('take the plan, the keys, and the progress back from the cluster')
    .option(
      '--without-cluster',
      "if the cluster is down: continue with the local copy, without the cluster's changes",
    )
    .action(async (flags: { withoutCluster?: boolean }, command: Command) => {
      const { takeBack, takeBackWithoutCluster } = await transfer();
      await report(command, async (paths, tell) => {
        if (flags.withoutCluster) return takeBackWithoutCluster(paths, tell);
        await takeBack(paths, tell);
        if (!loadPlan(paths.plan).backup) return;
        const { openOrAttach } = await import('../../../cluster/operate/open.ts');
        const { saveKeysIfStale } = await import('../../../cluster/operate/backup/keys.ts');
        const runner = await openOrAttach(globals(command));
        const line = await saveKeysIfStale(runner).finally(() => runner.close());
        if (line) tell(line);
      });
    });
}

async function report(
  command: Command,
  work: (paths: StatePaths, tell: (line: string) => void) => Promise<void>,
): Promise<void> {
  const at = globals(command);
  const messages: string[] = [];
  await work(at.paths, at.json ? line => messages.push(line) : teller(at));
  const away = handedOverSince(at.paths.journal) !== undefined;
  if (at.json) process.stdout.write(`${JSON.stringify({ away, messages })}\n`);
}
