/** `kfs plan remove`: takes machines that are gone for good out of the plan, and out of the cluster. */

import type { Command } from 'commander';
import { removeMachines } from '../../../cluster/operate/remove.ts';
import { obstacleInWords } from '../../../runner/run/series/rounds.ts';
import { globals, teller } from '../../context.ts';
import { EXIT } from '../../exit.ts';

const HELP = `
For machines that are gone for good. First switch them off. Then this command removes them from the plan, from
Kubernetes, etcd, and Ceph, and from the settings of the other machines.

To replace a machine, keep its name: write the new MAC address into the plan, and install the machine.

  kfs plan remove n4
  kfs plan remove n4 --plan-only        if the cluster never had this machine`;

export function registerRemove(parent: Command): void {
  parent
    .command('remove')
    .description('remove machines that are gone for good from the plan and from the cluster')
    .argument('<machine...>', 'their names')
    .option('--plan-only', 'change the plan, and leave the cluster as it is')
    .addHelpText('after', HELP)
    .action(async (names: string[], flags: { planOnly?: boolean }, command: Command) => {
      const at = globals(command);
      const { obstacle, restored } = await removeMachines(at, names, {
        planOnly: flags.planOnly ?? false,
        tell: teller(at),
        run: async (runner, selection) => {
          const { showSeries } = await import('../../terminal/series.ts');
          return showSeries(runner, selection, { mode: 'run' }, {}, at);
        },
      });
      if (at.json) process.stdout.write(`${JSON.stringify({ removed: restored ? [] : names, obstacle })}\n`);
      if (!obstacle) return;
      process.exitCode = obstacle.kind === 'stopped' ? EXIT.interrupted : EXIT.failed;
      process.stderr.write(
        restored
          ? `${names.join(', ')} ${names.length > 1 ? 'stay' : 'stays'} in the plan. Correct what the step says, then run the same command again.\n`
          : `The removal isn't finished (${obstacleInWords(obstacle)}). To finish it, run the same command again.\n`,
      );
    });
}
