/** `kfs restore etcd`: rebuilds etcd from its newest copy, after it has lost its majority. */
import type { Command } from 'commander';
import { KfsError } from '../../../../base/errors.ts';
import { chooseBackup } from '../../../cluster/backup/catalog.ts';
import { ETCD_PROCEDURE, forgetUnlessBegun, hasBegun } from '../../../cluster/restore/etcd.ts';
import { awaitKubelets } from '../../../cluster/restore/kubelets.ts';
import { chooseForSteps } from '../../../cluster/restore/workstation.ts';
import type { StatePaths } from '../../../state.ts';
import { globals, teller } from '../../context.ts';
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
      forgetUnlessBegun(context.paths);
      let isRestored = false;
      await runCommand(context, flags, {
        name: ETCD_PROCEDURE,
        what: 'the restore',
        done: 'etcd and Kubernetes work again. To see the rest: kfs health',
        about: backup?.id,
        prepare: () => chooseForSteps(context.paths, backup?.id),
        verify() {
          isRestored = true;
          awaitKubelets(context.paths, teller(context));
        },
      }).catch((error: unknown) => {
        throw isRestored ? error : afterFailure(context.paths, error);
      });
    });
}

function afterFailure(paths: StatePaths, error: unknown): unknown {
  if (!(error instanceof KfsError) || error.code !== 'step-failed' || hasBegun(paths)) return error;
  return new KfsError(error.code, error.message, {
    next: 'this attempt has changed nothing. If etcd works, look for the fault with kfs health. Otherwise, correct the cause, and run the same command again',
  });
}
