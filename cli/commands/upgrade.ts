/** `kfs upgrade`: new versions of the programs or of the operating system, and the way back. */
import type { Command } from 'commander';
import { KfsError } from '../../base/errors.ts';
import { globals } from '../context.ts';
import { withProcedureOptions } from '../procedure.ts';
import { os } from './upgrade/os.ts';
import { programs } from './upgrade/programs.ts';
import type { UpgradeFlags } from './upgrade/show.ts';

const HELP = `
The versions come from the book, or from \`versions\` in your plan. The command
refuses to upgrade an unhealthy cluster or to skip a minor version. It works on
one machine at a time, and renews the certificates at the end. After an
interruption, run the same command again.

  kfs upgrade --dry-run      what will change, and what that interrupts
  kfs upgrade --back         roll back the last upgrade
  kfs image build --fresh    build an image with Debian's current packages
  kfs upgrade --os           boot that image from each machine's spare root`;

export function register(cli: Command): void {
  withProcedureOptions(cli.command('upgrade'))
    .option('--back', 'roll back to the previous versions, or the previous root')
    .option('--os', 'upgrade the operating system instead of the components')
    .option('--on <machine...>', 'with --os: only these machines')
    .addHelpText('after', HELP)
    .action((flags: UpgradeFlags, command: Command) => {
      if (flags.on && !flags.os)
        throw new KfsError('usage', 'the components must have the same versions on all machines', {
          next: 'leave --on out, or add --os',
        });
      return (flags.os ? os : programs)(globals(command), flags);
    });
}
