/** `kfs install away` and `back`: the cluster installs new machines while the workstation is off. */
import type { Command } from 'commander';
import { handOver, takeBack } from '../../../cluster/handover/transfer.ts';
import { globals, teller } from '../../context.ts';

export function register(install: Command): void {
  install
    .command('away')
    .description('let the cluster install machines while this computer is off, with your plan and keys')
    .action(async (_flags: object, command: Command) => {
      const at = globals(command);
      await handOver(at.paths, teller(at));
    });
  install
    .command('back')
    .description('take the plan, the keys, and the progress back from the cluster')
    .action(async (_flags: object, command: Command) => {
      const at = globals(command);
      await takeBack(at.paths, teller(at));
    });
}
