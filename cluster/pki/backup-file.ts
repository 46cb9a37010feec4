/**
 * The format of a backup, which any OpenSSL from 3.0 on opens without this program: a few lines of text and two PEM
 * blocks. The first is a private key under the passphrase (PKCS #8, scrypt, AES-256). The second is a tar archive that
 * is encrypted for that key (CMS AuthEnvelopedData, AES-256-GCM).
 */

import { hash } from 'node:crypto';
import { statSync } from 'node:fs';
import { KfsError } from '../../base/errors.ts';
import { formsOfPassphrase } from '../migrations/key-backups.ts';
import { readIf } from './files.ts';
import { spawned } from './programs.ts';

/** Called only when the passphrase is needed. */
export type Ask = (isNew: boolean) => Promise<string>;

export const KEY_CHECKSUM = 'SHA-256 of the encrypted key';
export const ROOT_CHECKSUM = "SHA-256 of the root's public key";

/** The value of a line of text before the blocks. */
export const headerOf = (text: string, name: string): string | undefined =>
  new RegExp(`^${name}: (\\w+)`, 'm').exec(text)?.[1];

/** Undefined if the block is missing, or doesn't have the length that its DER header states. */
function blockOf(text: string, label: string): Buffer | undefined {
  const encoded = new RegExp(`-----BEGIN ${label}-----([^-]*)-----END ${label}-----`).exec(text)?.[1];
  const der = Buffer.from(encoded ?? '', 'base64');
  const lengthBytes = (der[1] ?? 0) - 0x80;
  if (der.length < 6 || lengthBytes < 1 || lengthBytes > 4) return undefined;
  return der.length === 2 + lengthBytes + der.readUIntBE(2, lengthBytes) ? der : undefined;
}

/** Identifies the encrypted key in a text. Undefined if there's no complete one. */
export function keyChecksumOf(text: string): string | undefined {
  const key = blockOf(text, 'ENCRYPTED PRIVATE KEY');
  return key && hash('sha256', key);
}

const MAX_BYTES = 2 ** 28;

/** Undefined for what can't be a backup and mustn't be read, such as a directory, a device, or a disk image. */
export function readCandidate(file: string): string | undefined {
  const stats = statSync(file);
  return stats.isFile() && stats.size <= MAX_BYTES ? readIf(file) : undefined;
}

/** The form of the passphrase that opens the key in a file, if any does. */
export async function workingPassphrase(file: string, typed: string): Promise<string | undefined> {
  for (const passphrase of formsOfPassphrase(typed)) {
    // With a wrong passphrase, `openssl pkey` would try several formats, and run scrypt for each.
    const { status } = await spawned('openssl', ['pkcs8', '-in', file, '-passin', 'fd:3'], { passphrase });
    if (status === 0) return passphrase;
  }
  return undefined;
}

/** Returns the archive, or says whether the file or the passphrase is wrong. */
export async function openBackup(file: string, ask: Ask): Promise<Buffer> {
  const damaged = (why: string) =>
    new KfsError('pki-refused', `${file} is damaged: ${why}`, {
      next: 'use another copy of the backup (nothing from this one was restored)',
    });
  const changed = 'its contents have changed since the backup was created';
  const text = readCandidate(file) ?? '';
  if (!/^Roots of trust|-----BEGIN CMS/.test(text))
    throw new KfsError('pki-refused', `${file} isn't a backup`, {
      next: 'name a file that `kfs pki backup` has written',
    });
  const [actual, stated] = [keyChecksumOf(text), headerOf(text, KEY_CHECKSUM)];
  if (!actual || !blockOf(text, 'CMS')) throw damaged('a part of it is missing');
  const passphrase = await workingPassphrase(file, await ask(false));
  if (passphrase === undefined) {
    if (stated && stated !== actual) throw damaged(changed);
    const otherwise = stated
      ? "if you've lost it, nothing can open the backup"
      : "if it's right, this copy is damaged";
    throw new KfsError('pki-refused', `the passphrase does not open ${file}`, {
      next: `check the passphrase for capital letters and spaces (${otherwise})`,
    });
  }
  const archive = await decrypt(file, passphrase);
  if (!archive) throw damaged(changed);
  return archive;
}

export async function decrypt(file: string, passphrase: string): Promise<Buffer | undefined> {
  const args = ['cms', '-decrypt', '-inform', 'PEM', '-in', file, '-inkey', file, '-passin', 'fd:3'];
  const { status, stdout } = await spawned('openssl', args, { passphrase });
  return status === 0 ? stdout : undefined;
}
