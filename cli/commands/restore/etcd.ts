/** `kfs restore etcd`: rebuilds etcd from its newest copy, after it has lost its majority. */

import type { Command } from 'commander';
import { STEPS } from '../../../cluster/known-steps.ts';
import { bookKubectl } from '../../../cluster/kubernetes/kubectl.ts';
import { chooseBackup } from '../../../cluster/operate/backup/catalog.ts';
import { clearEndedAccess } from '../../../cluster/operate/restore/access.ts';
import { unreachedWorkers } from '../../../cluster/operate/restore/etcd.ts';
import { assertVolumesExist } from '../../../cluster/operate/restore/volumes.ts';
import { chooseForSteps } from '../../../cluster/operate/restore/workstation.ts';
import { findTrash } from '../../../cluster/operate/undo/trash.ts';
import { loadPlan } from '../../../cluster/plan/load.ts';
import { globals, teller } from '../../context.ts';
import { type ProcedureFlags, runCommand, withProcedureOptions } from '../../procedure.ts';
import { interruptible } from '../../terminal/interruptible.ts';
import { openSession, warnIfIncomplete } from '../backup/session.ts';

const HELP = `
All machines with the role etcd or control must be on. A worker that is down is
skipped. The command refuses while etcd works, keeps the former data, and leaves
the volumes as they are. Other people need new kubeconfigs afterward.
The exit code is 1 if a PVC of that copy has lost its volume since.`;

const AFTER_REFUSAL =
  'this attempt has changed nothing. If etcd works, see kfs health, and if an earlier attempt stopped the API servers, start them: kfs run restore-api-start. Otherwise, correct the cause, and run the same command again';

export function registerEtcd(restore: Command): void {
  withProcedureOptions(restore.command('etcd'))
    .description('restore etcd after it has lost quorum')
    .option('--from <id>', 'this backup (default: the newest copy on any machine)')
    .addHelpText('after', HELP)
    .action(async (flags: ProcedureFlags & { from?: string }, command: Command) => {
      const context = globals(command);
      const programs = flags.from === undefined ? undefined : openSession(command).programs;
      const backup = programs && (await chooseBackup(programs, flags.from));
      if (programs && backup) await warnIfIncomplete(programs, backup);
      let down: string[] = [];
      await runCommand(context, flags, {
        name: 'restore-etcd',
        what: 'the restore',
        done: 'etcd and Kubernetes work again. To see the rest: kfs health',
        about: backup?.id,
        advice: { [STEPS.restore.etcdIsDown]: AFTER_REFUSAL },
        skip: async () => (down = await unreachedWorkers(loadPlan(context.paths.plan), context.paths)),
        prepare: () => chooseForSteps(context.paths, backup?.id),
      });
      if (flags.dryRun) return;
      for (const line of await clearEndedAccess(context.paths)) teller(context)(line);
      for (const name of down)
        teller(context)(
          `${name} is down, so the restore skipped it. When it's back, run: kfs run restore-kubelets --on ${name}`,
        );
      await interruptible(async signal => {
        const trash = await findTrash(loadPlan(context.paths.plan), context.paths, signal);
        if (trash) await assertVolumesExist(bookKubectl(context.paths), trash);
      });
    });
}
