/** `kfs backup`: lists, starts, and checks the cluster's backups. */

import type { Command } from 'commander';
import { KfsError } from '../../base/errors.ts';
import { formatSize } from '../../base/words.ts';
import {
  chooseBackup,
  contentsOf,
  flawOf,
  listBackups,
  type Repository,
} from '../../cluster/operate/backup/catalog.ts';
import { type Command as Program, restic } from '../../cluster/operate/backup/programs.ts';
import { printResult } from '../terminal/result.ts';
import { table } from '../terminal/table.ts';
import { DRY_RUN, FROM, nameOf, openSession, utc, warnIfIncomplete } from './backup/session.ts';

const HELP = `
These commands use the scripts that the chapter Backups installs. For the
backup of your keys, see kfs pki backup.`;

export function register(cli: Command): void {
  const backup = cli.command('backup').addHelpText('after', HELP);
  backup
    .command('list', { isDefault: true })
    .description('list the backups, the oldest first')
    .action((_flags: object, command: Command) => list(command));
  backup
    .command('claims')
    .description('list the PVCs in a backup, and those it lacks')
    .option(...FROM)
    .action((flags: { from?: string }, command: Command) => claims(command, flags.from));
  backup
    .command('now')
    .description('take a backup (after Ctrl-C, it continues on the machine)')
    .option('--accept-size', 'end the alert about a backup that has shrunk')
    .option(...DRY_RUN)
    .addHelpText('after', '\nThe exit code is 1 unless the backup is complete.')
    .action(now);
  backup
    .command('check')
    .description('check the repository, and read a twentieth of its data back')
    .option('--all', 'read all data back')
    .option(...DRY_RUN)
    .action(check);
}

function now(flags: { acceptSize?: boolean; dryRun?: boolean }, command: Command): Promise<void> {
  const program: Program = ['backup-machine', 'kfs-backup-now', ...(flags.acceptSize ? ['accept'] : [])];
  const failure = {
    what: 'the backup has failed',
    next: 'fix the error above, then run the same command again',
  };
  return run(command, flags, program, failure, assertComplete);
}

/** The service doesn't fail for a PVC that it can't save, because it would then try again every hour. */
async function assertComplete(repository: Repository): Promise<void> {
  const flaw = await flawOf(repository, await chooseBackup(repository));
  if (flaw)
    throw new KfsError('step-failed', flaw, {
      next: 'move its files to a PVC of the StorageClass block or shared, or do without them: kubectl label pvc NAME --namespace=NAMESPACE kfs/backup=no',
    });
}

async function check(flags: { all?: boolean; dryRun?: boolean }, command: Command): Promise<void> {
  const option = flags.all ? '--read-data' : '--read-data-subset=5%';
  // The machines of earlier editions lack the program that remembers damage.
  const remembers = flags.dryRun || (await openSession(command).programs.has('kfs-backup-check'));
  const program: Program = remembers
    ? ['backup-machine', 'kfs-backup-check', option]
    : restic('check', '--no-lock', option);
  await run(command, flags, program, {
    what: 'the repository failed its check',
    next: 'delete nothing on the target, and see "A damaged repository" on the page "When a backup fails"',
  });
}

async function list(command: Command): Promise<void> {
  const { context, programs } = openSession(command);
  const backups = await listBackups(programs);
  const rows = backups.map(one => [
    one.id,
    utc(one.time),
    formatSize(one.bytes),
    formatSize(one.added),
    one.complete === null ? 'unknown' : one.complete ? 'yes' : 'NO',
  ]);
  const text =
    rows.length > 0
      ? table([['ID', 'TIME', 'SIZE', 'NEW', 'COMPLETE'], ...rows]).trimEnd()
      : 'there is no backup yet. Take one: kfs backup now';
  printResult(context, backups, text);
  if (backups.length > 0) await warnIfIncomplete(programs, backups.at(-1)!);
}

async function claims(command: Command, from: string | undefined): Promise<void> {
  const { context, programs } = openSession(command);
  const backup = await chooseBackup(programs, from);
  const volumes = await contentsOf(programs, backup);
  const rows = volumes
    .map(one => [
      one.claim ?? `none (${one.volume})`,
      one.class || 'none',
      one.size,
      one.saved ? 'yes' : one.partly ? 'PARTLY' : one.excluded ? 'EXCLUDED' : 'NO',
    ])
    .sort();
  const text = `${nameOf(backup)}\n${table([['CLAIM', 'CLASS', 'SIZE', 'SAVED'], ...rows]).trimEnd()}`;
  printResult(context, { backup, volumes }, text);
  await warnIfIncomplete(programs, backup);
}

async function run(
  command: Command,
  { dryRun = false }: { dryRun?: boolean },
  program: Program,
  { what, next }: { what: string; next: string },
  verify?: (repository: Repository) => Promise<void>,
): Promise<void> {
  const { context, programs } = openSession(command);
  programs.locate(program);
  if (!dryRun) {
    await programs.run(program, new KfsError('step-failed', what, { next }));
    await verify?.(programs);
  }
  printResult(context, { dryRun, command: program }, dryRun ? `would run: ${program.join(' ')}` : '');
}
