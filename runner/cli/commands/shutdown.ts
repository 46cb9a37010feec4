/** `kfs shutdown`: switches all machines off, without leaving one waiting for Ceph. */
import type { Command } from 'commander';
import { globals } from '../context.ts';
import { type ProcedureFlags, runCommand, withProcedureOptions } from './procedure/operate.ts';

const HELP = `
The pods end first, then the volumes are unmounted, and Ceph stops last. Once
begun, the machines finish by themselves. Switch them on again in any order.`;

export function register(program: Command): void {
  withProcedureOptions(program.command('shutdown'))
    .description('shut the whole cluster down in order')
    .addHelpText('after', HELP)
    .action((flags: ProcedureFlags, command: Command) =>
      runCommand(globals(command), flags, {
        name: 'shutdown',
        what: 'the shutdown',
        done: 'the machines are switching themselves off. Switch them on again in any order',
      }),
    );
}
