/** `kfs program`: lists the files that kfs needs on a machine. */
import type { Command } from 'commander';
import { programFiles } from '../../cluster/operate/handover/program-files.ts';
import { globals } from '../context.ts';

export function register(cli: Command): void {
  cli
    .command('program')
    .description(
      'list the files and directories that kfs needs to run on a machine, for tar --dereference --files-from',
    )
    .action((_flags: object, command: Command) => {
      const files = programFiles();
      process.stdout.write(`${globals(command).json ? JSON.stringify({ files }) : files.join('\n')}\n`);
    });
}
