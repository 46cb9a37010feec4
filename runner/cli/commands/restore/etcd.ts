/** `kfs restore etcd`: rebuilds etcd from its newest copy, after it has lost its majority. */
import type { Command } from 'commander';
import { chooseBackup } from '../../../cluster/backup/catalog.ts';
import { chooseForSteps } from '../../../cluster/restore/workstation.ts';
import { globals } from '../../context.ts';
import { type ProcedureFlags, runCommand, withProcedureOptions } from '../../procedure.ts';
import { openSession, warnIfIncomplete } from '../backup/session.ts';

const HELP = `
All machines with the roles etcd and control must be on. The command refuses
while etcd works, keeps the former data, and leaves the volumes as they are.`;

export function registerEtcd(restore: Command): void {
  withProcedureOptions(restore.command('etcd'))
    .description('restore etcd after it has lost its majority')
    .option('--from <id>', 'this backup (default: the newest copy on any machine)')
    .addHelpText('after', HELP)
    .action(async (flags: ProcedureFlags & { from?: string }, command: Command) => {
      const context = globals(command);
      const programs = flags.from === undefined ? undefined : openSession(command).programs;
      const backup = programs && (await chooseBackup(programs, flags.from));
      if (programs && backup) await warnIfIncomplete(programs, backup);
      await runCommand(context, flags, {
        name: 'restore-etcd',
        what: 'the restore',
        done: 'etcd and Kubernetes work again. To see the rest: kfs health',
        about: backup?.id,
        prepare: () => chooseForSteps(context.paths, backup?.id),
      });
    });
}
