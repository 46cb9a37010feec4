/** `kfs program`: lists the files that kfs needs on a machine. */
import type { Command } from 'commander';
import { programFiles } from '../../cluster/handover/program-files.ts';

export function register(program: Command): void {
  program
    .command('program')
    .description(
      'list the files and directories that kfs needs to run on a machine, for tar --dereference --files-from',
    )
    .action(() => {
      process.stdout.write(programFiles().join('\n').concat('\n'));
    });
}
