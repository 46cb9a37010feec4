/** `kfs program`: lists the files that kfs needs on a machine. */
import type { Command } from 'commander';
import { programFiles } from '../../cluster/operate/handover/program-files.ts';
import { globals } from '../context.ts';

export function register(cli: Command): void {
  cli.command('program').action((_flags: object, command: Command) => {
    const files = programFiles();
    process.stdout.write(`${globals(command).json ? JSON.stringify({ files }) : files.join('\n')}\n`);
  });
}
