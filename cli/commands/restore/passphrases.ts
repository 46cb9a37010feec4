/** From the passphrase on the reader's paper to backups that can be read. */
import { KfsError } from '../../../base/errors.ts';
import { findEnvelopes, unseal } from '../../../cluster/operate/restore/envelope.ts';
import type { BackupSource } from '../../../cluster/operate/restore/source.ts';
import { askPassphrase } from '../pki/passphrase.ts';

export interface PassphraseFlags {
  passphraseFile?: string;
  backupPassphraseFile?: string;
}

export const KEYS_PASSPHRASE = [
  '--passphrase-file <file>',
  'file with the passphrase from your paper (default: ask)',
] as const;

export const BACKUPS_PASSPHRASE = [
  '--backup-passphrase-file <file>',
  "file with the machines' passphrase, for backups without an envelope (up to 1.1.0)",
] as const;

/** Asks only the first time, although both the backups and the keys need the answer. */
export function paperOf({ passphraseFile }: PassphraseFlags): () => Promise<string> {
  let answer: Promise<string> | undefined;
  return async () => {
    if (passphraseFile === undefined && !process.stdin.isTTY)
      throw new KfsError('usage', 'there is no terminal to ask for the passphrase from your paper', {
        next: 'name a file that contains it: --passphrase-file FILE',
      });
    answer ??= askPassphrase(passphraseFile, false, 'Passphrase from your paper:');
    return answer;
  };
}

/** `withoutEnvelope` is the way in for a script that has named no file for backups that need one. */
export async function unlock(
  backups: BackupSource,
  { backupPassphraseFile: file }: PassphraseFlags,
  paper: () => Promise<string>,
  withoutEnvelope?: () => BackupSource,
): Promise<BackupSource> {
  if (file === undefined) {
    const envelopes = await findEnvelopes(backups);
    if (envelopes) return unseal(backups, envelopes, await paper());
    await backups.assertExists();
    if (withoutEnvelope) return withoutEnvelope();
    if (!process.stdin.isTTY)
      throw new KfsError(
        'usage',
        `${backups.repository} has no envelope, so it needs the machines' passphrase`,
        {
          next: 'name a file that contains it: --backup-passphrase-file FILE',
        },
      );
  }
  const question = "This repository has no envelope. The backups' own passphrase, the second on your paper:";
  const passphrase = (await askPassphrase(file, false, question)).trim();
  if (passphrase === '')
    throw new KfsError('usage', "the backups' passphrase is empty", { next: 'copy it from your paper' });
  return backups.with(backups.repository, passphrase);
}
