/** The two passphrases on the reader's paper. */
import { KfsError } from '../../../../base/errors.ts';
import { askPassphrase } from '../pki/passphrase.ts';

export interface PassphraseFlags {
  passphraseFile?: string;
  backupPassphraseFile?: string;
}

export const KEYS_PASSPHRASE = [
  '--passphrase-file <file>',
  'file with the passphrase of your keys (default: ask)',
] as const;

export const BACKUPS_PASSPHRASE = [
  '--backup-passphrase-file <file>',
  'file with the passphrase of the backups (default: ask)',
] as const;

const OPTIONS = { keys: '--passphrase-file', backups: '--backup-passphrase-file' };

export async function askFor(which: keyof typeof OPTIONS, file: string | undefined): Promise<string> {
  if (file === undefined && !process.stdin.isTTY)
    throw new KfsError('usage', `there is no terminal to ask for the passphrase of your ${which}`, {
      next: `name a file that contains it: ${OPTIONS[which]} FILE`,
    });
  return askPassphrase(file, false, `Passphrase of your ${which}:`);
}
