/** `kfs restore`: brings back a file, a claim, a database, a namespace, etcd, or everything. */

import { type Command, InvalidArgumentError } from 'commander';
import { KfsError } from '../../base/errors.ts';
import { typedMebibytes } from '../../cluster/kubernetes/quantity.ts';
import { choiceBetween, chooseBackup, findClaim } from '../../cluster/operate/backup/catalog.ts';
import { restoreClaim } from '../../cluster/operate/backup/programs.ts';
import { planFileRestore, restoreFile } from '../../cluster/operate/backup/restore-file.ts';
import { interruptible } from '../terminal/interruptible.ts';
import { printResult } from '../terminal/result.ts';
import { type BackupFlags, DRY_RUN, FROM, nameOf, openSession, warnIfIncomplete } from './backup/session.ts';
import { registerDatabase } from './restore/database.ts';
import { type ClaimFlags, restoreDeleted } from './restore/deleted-claim.ts';
import { registerEtcd } from './restore/etcd.ts';
import { registerEverything } from './restore/everything.ts';
import { registerNamespace } from './restore/namespace.ts';
import { registerRehearsal } from './restore/rehearsal.ts';
import { openUndo } from './restore/undo-session.ts';

const HELP = `
If a command is interrupted, run it again.

  kfs restore file photos/library 2026/beach.jpg
  kfs restore claim photos/library              as photos/library-restored
  kfs restore claim photos/library --replace    stop the application first
  kfs restore namespace photos                  after it was deleted`;

/** The status of `restore-claim` after it has passed over damaged files. */
const FILES_LOST = 3;

export function register(cli: Command): void {
  const restore = cli.command('restore').addHelpText('after', HELP);
  restore
    .command('file')
    .description('copy a file from a PVC to this computer, or a directory as a tar archive')
    .argument('<claim>', 'NAMESPACE/CLAIM')
    .argument('<path>', 'from the top of the volume')
    .option('--to <path>', 'a new file, or a directory', '.')
    .option(...FROM)
    .option(...DRY_RUN)
    .action(file);
  restore
    .command('claim')
    .description('restore a PersistentVolumeClaim (PVC) from the trash or a backup, as CLAIM-restored')
    .argument('<claim>', 'NAMESPACE/CLAIM')
    .option('--replace', 'under its own name (the current volume is kept, unbound)')
    .option('--size <size>', 'of the new volume, such as 2Gi (default: as in the backup)', quantity)
    .option(
      '--from <id>',
      'this backup, or `trash` (default: the trash for a deleted PVC, else the newest backup)',
    )
    .option(...DRY_RUN)
    .action(claim);
  registerDatabase(restore);
  registerNamespace(restore);
  registerEtcd(restore);
  registerEverything(restore);
  registerRehearsal(restore);
}

function quantity(text: string): string {
  const mebibytes = typedMebibytes(text);
  if (mebibytes > 0) return `${mebibytes}Mi`;
  throw new InvalidArgumentError('Write a size with a unit, such as 500Mi or 2Gi.');
}

async function file(name: string, path: string, flags: BackupFlags & { to: string }, command: Command) {
  const { context, programs } = openSession(command);
  const { dryRun = false } = flags;
  const backup = await chooseBackup(programs, flags.from);
  const saved = await findClaim(programs, backup, name);
  const plan = await planFileRestore(programs, backup, saved, path, flags.to);
  await warnIfIncomplete(programs, backup);
  if (!dryRun) await restoreFile(programs, plan);
  const text = `${dryRun ? 'would write' : 'wrote'} ${plan.to} from ${nameOf(backup)}`;
  printResult(context, { dryRun, ...plan }, text);
}

async function claim(name: string, flags: ClaimFlags, command: Command) {
  if (await interruptible(signal => restoreDeleted(name, flags, command, signal))) return;
  const { context, programs } = openSession(command);
  const { dryRun = false } = flags;
  const backup = await chooseBackup(programs, flags.from);
  const { partly } = await findClaim(programs, backup, name);
  if (partly && flags.from === undefined)
    throw await choiceBetween(programs, backup, `the backup ${backup.id} may lack files of ${name}`);
  await warnIfIncomplete(programs, backup);
  const to = flags.replace ? name : `${name}-restored`;
  const program = restoreClaim(backup.id, name, to, flags.size);
  programs.locate(program);
  const failure = new KfsError('step-failed', `${name} isn't restored`, {
    next: `correct what the lines above say, then run the same command with --from ${backup.id}`,
  });
  const loss = (files: string) =>
    new KfsError('step-failed', `${name} is restored as ${to}, except for ${files}`, {
      next: 'look for them in an older backup: kfs restore file --from ID',
    });
  await interruptible(async signal => {
    const [session, namespace] = [openUndo(command, signal), name.split('/')[0]!];
    await session.api(namespace).assertExists();
    if (flags.replace && !dryRun) await session.suspendFluxFor(namespace);
  });
  if (!dryRun) {
    await programs.run(program, status => (status === FILES_LOST ? loss('the lost files above') : failure));
    const list = backup.report ? ` (backup-machine kfs-restic dump --no-lock ${backup.report} /lacks)` : '';
    if (partly) throw loss(`the files that the backup lacks${list}`);
  }
  const text = `${dryRun ? 'would restore' : 'restored'} ${name} as ${to} from ${nameOf(backup)}`;
  printResult(context, { dryRun, backup, claim: name, to }, text);
}
