/** `kfs renew`: gives all programs new certificates, one machine after the other. */
import type { Command } from 'commander';
import { globals } from '../context.ts';
import { type ProcedureFlags, runCommand, withProcedureOptions } from '../procedure.ts';

const HELP = `
The keys stay. The command also works after the certificates have expired. With
one machine, the API is down for a few seconds, and the pods keep running.`;

export function register(cli: Command): void {
  withProcedureOptions(cli.command('renew'))
    .addHelpText('after', HELP)
    .action((flags: ProcedureFlags, command: Command) =>
      runCommand(globals(command), flags, {
        name: 'renew',
        what: 'the renewal',
        done: 'all services use new certificates. To see when they expire: kfs pki show',
      }),
    );
}
