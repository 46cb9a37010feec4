/** `kfs upgrade`: new versions of the programs or of the operating system, and the way back. */
import type { Command } from 'commander';
import { KfsError } from '../../../base/errors.ts';
import { globals } from '../context.ts';
import { withProcedureOptions } from '../procedure.ts';
import { os } from './upgrade/os.ts';
import { programs } from './upgrade/programs.ts';
import type { UpgradeFlags } from './upgrade/show.ts';

const HELP = `
The versions come from the book, or from \`versions\` in your plan. The command
refuses an unwell cluster and a skipped minor version. It works on one machine
at a time, and renews the certificates at the end. After an interruption, run
the same command again.

  kfs upgrade --dry-run      what will change, and what that interrupts
  kfs upgrade --back         the versions from before the last upgrade
  kfs image build --fresh    an image with Debian's packages of today
  kfs upgrade --os           each machine tries that image in its spare root`;

export function register(cli: Command): void {
  withProcedureOptions(cli.command('upgrade'))
    .description('install new versions of the programs or of the operating system, or go back')
    .option('--back', 'go back to the versions, or the root, from before')
    .option('--os', 'upgrade the operating system instead of the programs')
    .option('--on <machine...>', 'with --os: only these machines')
    .addHelpText('after', HELP)
    .action((flags: UpgradeFlags, command: Command) => {
      if (flags.on && !flags.os)
        throw new KfsError('usage', 'the programs must have the same versions on all machines', {
          next: 'leave --on out, or add --os',
        });
      return (flags.os ? os : programs)(globals(command), flags);
    });
}
