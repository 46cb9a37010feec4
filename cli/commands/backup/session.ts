/** What `kfs backup` and `kfs restore` share. */
import type { Command } from 'commander';
import { KfsError } from '../../../base/errors.ts';
import {
  type Backup,
  choiceBetween,
  flawOf,
  type Repository,
} from '../../../cluster/operate/backup/catalog.ts';
import { BackupPrograms } from '../../../cluster/operate/backup/programs.ts';
import { type Globals, globals } from '../../context.ts';
import { interruptSignal } from '../../terminal/interruptible.ts';

export const FROM = ['--from <id>', 'this backup (default: the newest)'] as const;
export const DRY_RUN = ['--dry-run', 'only say what would happen'] as const;

/** With `--json`, the programs' output goes to standard error. */
export function openSession(command: Command): { context: Globals; programs: BackupPrograms } {
  const context = globals(command);
  const stream = context.json ? process.stderr : process.stdout;
  const tell = (line: string) => void stream.write(`${line}\n`);
  return { context, programs: new BackupPrograms(context.paths, { tell, signal: interruptSignal() }) };
}

export interface BackupFlags {
  from?: string;
  dryRun?: boolean;
}

export const utc = (time: string): string => `${time.slice(0, 16).replace('T', ' ')} UTC`;

export const nameOf = (backup: Backup): string => `the backup ${backup.id} of ${utc(backup.time)}`;

/** With `mustChoose`, a backup that is known to be incomplete is refused instead. */
export async function warnIfIncomplete(
  repository: Repository,
  backup: Backup,
  mustChoose = false,
): Promise<void> {
  const flaw = await flawOf(repository, backup).catch((error: unknown) => {
    if (!(error instanceof KfsError) || error.code !== 'step-failed') throw error;
    process.stderr.write(`Warning: the backup ${backup.id} may be incomplete: ${error.message}\n`);
  });
  if (flaw && mustChoose) throw await choiceBetween(repository, backup, flaw);
  if (flaw) process.stderr.write(`Warning: ${flaw}.\n`);
}
