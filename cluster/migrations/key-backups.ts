/** What earlier editions did differently in a backup of the keys. Their files also have no checksums in the header. */
import { statSync } from 'node:fs';

/** They took the byte order mark of a file for a part of the passphrase. */
export const formsOfPassphrase = (typed: string): string[] => [typed, `\uFEFF${typed}`];

/** They saved links instead of their targets, which may be gone. */
export const isDeadLink = (unpacked: string): boolean =>
  !statSync(unpacked, { throwIfNoEntry: false })?.isFile();
