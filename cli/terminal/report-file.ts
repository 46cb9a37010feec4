/** A file that is written when long work is over: that it cannot be is found out before the work begins. */
import { accessSync, constants, existsSync, mkdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { KfsError } from '../../base/errors.ts';
import { replaceFile } from '../../base/replace-file.ts';

/** Makes the folder; the file itself comes with its text. */
export function reportFile(path: string): (text: string) => void {
  const file = resolve(path);
  attempt(file, () => {
    mkdirSync(dirname(file), { recursive: true });
    if (existsSync(file)) accessSync(file, constants.W_OK);
    if (!isStream(file)) accessSync(dirname(file), constants.W_OK);
    if (statSync(file, { throwIfNoEntry: false })?.isDirectory())
      throw Object.assign(new Error("it's a directory"), { code: 'EISDIR' });
  });
  return text => attempt(file, () => (isStream(file) ? writeFileSync : replaceFile)(file, text));
}

/** A pipe or a device, or `/dev/stdout`, whatever is behind that. */
const isStream = (file: string): boolean =>
  /^\/dev\/(std|fd\/)/.test(file) || statSync(file, { throwIfNoEntry: false })?.isFile() === false;

function attempt(file: string, work: () => void): void {
  try {
    work();
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    const next = 'name a file in a directory that you can write to, and check the free space';
    throw new KfsError('usage', `${file} can't be written (${code})`, { next, cause });
  }
}
