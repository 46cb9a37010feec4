/** `kfs restore database`: rolls one database of CloudNativePG back to a backup. */
import type { Command } from 'commander';
import { KfsError } from '../../../base/errors.ts';
import { chooseBackup } from '../../../cluster/operate/backup/catalog.ts';
import { backupsOver } from '../../../cluster/operate/undo/backups.ts';
import { interruptedRollback, planRollback, rollBack } from '../../../cluster/operate/undo/database.ts';
import { interruptible } from '../../terminal/interruptible.ts';
import { printResult } from '../../terminal/result.ts';
import { type BackupFlags, DRY_RUN, FROM, nameOf } from '../backup/session.ts';
import { openUndo, partsOf } from './undo-session.ts';

const HELP = `
The database is down meanwhile. It gets the volume that its primary had in the
backup, and keeps its password. Today's data stays in a volume without a PVC.`;

export function registerDatabase(restore: Command): void {
  restore
    .command('database')
    .description('roll a database of CloudNativePG back to a backup')
    .argument('<database>', 'NAMESPACE/CLUSTER')
    .option(...FROM)
    .option(...DRY_RUN)
    .addHelpText('after', HELP)
    .action((database: string, flags: BackupFlags, command: Command) =>
      interruptible(signal => run(database, flags, command, signal)),
    );
}

async function run(
  database: string,
  flags: BackupFlags,
  command: Command,
  signal: AbortSignal,
): Promise<void> {
  const { dryRun = false } = flags;
  const parts = partsOf(database);
  if (!parts)
    throw new KfsError('usage', `${database} names no database`, { next: 'write NAMESPACE/CLUSTER' });
  const [namespace, name] = parts;
  const session = openUndo(command, signal);
  const programs = session.programs();
  programs.locate(['restore-claim']);
  const [api, backups] = [session.api(namespace), backupsOver(programs)];
  const begun = await interruptedRollback(api, name);
  const backup = await chooseBackup(programs, flags.from ?? begun?.backup.id);
  const rollback = await planRollback(api, backups, name, backup, begun);
  const what = `${database} back to ${nameOf(backup)}, where its primary was ${rollback.claims.join(' and ')}`;
  const result = { dryRun, database, backup, claims: rollback.claims };
  if (dryRun) return printResult(session.context, result, `would roll ${what}`);
  session.tell(`rolling ${what}`);
  await session.suspendFluxFor(namespace);
  const late = await rollBack(api, backups, rollback);
  if (late.length > 0)
    throw new KfsError('step-failed', `${database} has the backup's volume, but hasn't started: ${late}`, {
      next: `see kubectl describe clusters.postgresql.cnpg.io/${name} --namespace=${namespace}, and run the same command again`,
    });
  printResult(session.context, result, `rolled ${database} back`);
}
