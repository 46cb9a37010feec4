/** The key for which backups are encrypted. Its public half is enough for that, so only the first backup needs the passphrase. */
import { rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { KfsError } from '../../base/errors.ts';
import { type Ask, headerOf, KEY_CHECKSUM, keyChecksumOf, workingPassphrase } from './backup-file.ts';
import { create, has, readIf } from './files.ts';
import { newKey } from './keys.ts';
import { run } from './programs.ts';

const MIN_PASSPHRASE_LENGTH = 16;

export interface BackupKey {
  /** The private key in PEM, encrypted with the passphrase. */
  encrypted: string;
  /** The file with the certificate of the public half. */
  recipient: string;
  /** Only if it was asked for. It opens the key. */
  passphrase?: string;
}

export const backupKeyFile = (pki: string): string => join(pki, 'backup', 'key.pem');

/** Creates the key if there is none. With `mustAsk`, an existing key is tested with the passphrase. */
export async function backupKey(pki: string, ask: Ask, mustAsk: boolean): Promise<BackupKey> {
  const file = backupKeyFile(pki);
  const recipient = join(dirname(file), 'recipient.pem');
  const startAgain = `move ${dirname(file)} away, and make a backup under a new name (earlier backups keep their passphrase)`;
  const typed = mustAsk || !has(file) || !has(recipient) ? await ask(!has(file)) : undefined;
  if (typed !== undefined && !has(file)) {
    rmSync(recipient, { force: true });
    create(file, await newEncryptedKey(typed));
  }

  const encrypted = readIf(file) ?? '';
  const checksum = keyChecksumOf(encrypted);
  const stated = headerOf(readIf(recipient) ?? '', KEY_CHECKSUM) ?? checksum;
  if (!checksum || checksum !== stated)
    throw new KfsError('pki-refused', `${file} is damaged, so nothing could open the backup`, {
      next: startAgain,
    });
  if (typed === undefined) return { encrypted, recipient };

  const passphrase = await workingPassphrase(file, typed);
  if (passphrase === undefined)
    throw new KfsError(
      'pki-refused',
      "this isn't the passphrase of your first backup, which all later ones share",
      {
        next: `use that passphrase. To change it, ${startAgain}`,
      },
    );
  if (!has(recipient)) {
    const about = ['-subj', '/CN=backup of the roots of trust', '-days', '36500', '-passin', 'fd:3'];
    const certificate = await run('openssl', ['req', '-x509', '-new', '-key', file, ...about], {
      passphrase,
    });
    create(recipient, `${KEY_CHECKSUM}: ${checksum}\n${certificate}`);
  }
  return { encrypted, recipient, passphrase };
}

/** Each guess at the passphrase costs 16 MiB and five rounds. */
async function newEncryptedKey(passphrase: string): Promise<string> {
  if (passphrase.length < MIN_PASSPHRASE_LENGTH)
    throw new KfsError(
      'pki-refused',
      'the passphrase is too short, and anyone who gets the file could guess it',
      {
        next: `use ${MIN_PASSPHRASE_LENGTH} characters or more, or create a random passphrase: openssl rand -base64 24`,
      },
    );
  const scrypt = ['-scrypt', '-scrypt_N', '16384', '-scrypt_r', '8', '-scrypt_p', '5'];
  const args = ['pkcs8', '-topk8', '-v2', 'aes-256-cbc', ...scrypt, '-passout', 'fd:3'];
  return (await run('openssl', args, { input: newKey(3072), passphrase })).toString();
}
