/** A file that is written when long work is over: that it cannot be is found out before the work begins. */
import { accessSync, constants, existsSync, mkdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { KfsError } from '../../../base/errors.ts';

/** Makes the folder; the file itself comes with its text. */
export function reportFile(path: string): (text: string) => void {
  const file = resolve(path);
  attempt(file, () => {
    mkdirSync(dirname(file), { recursive: true });
    accessSync(existsSync(file) ? file : dirname(file), constants.W_OK);
    if (statSync(file, { throwIfNoEntry: false })?.isDirectory())
      throw Object.assign(new Error("it's a directory"), { code: 'EISDIR' });
  });
  return text => attempt(file, () => writeFileSync(file, text));
}

function attempt(file: string, work: () => void): void {
  try {
    work();
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    const next = 'name a file in a directory that you can write to, and check the free space';
    throw new KfsError('usage', `${file} can't be written (${code})`, { next, cause });
  }
}
