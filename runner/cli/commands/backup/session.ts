/** What `kfs backup` and `kfs restore` share. */
import type { Command } from 'commander';
import { type Backup, type Repository, warningAbout } from '../../../cluster/backup/catalog.ts';
import { BackupPrograms } from '../../../cluster/backup/programs.ts';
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

export const timeOf = ({ time }: Backup): string => `${time.slice(0, 16).replace('T', ' ')} UTC`;

export const nameOf = (backup: Backup): string => `the backup ${backup.id} of ${timeOf(backup)}`;

export async function warnIfIncomplete(repository: Repository, backup: Backup): Promise<void> {
  const warning = await warningAbout(repository, backup);
  if (warning) process.stderr.write(`${warning}\n`);
}
