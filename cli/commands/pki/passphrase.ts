/** Where a passphrase comes from: a file, a person at a terminal, or standard input. Never the command line. */
import { isUtf8 } from 'node:buffer';
import { readFileSync } from 'node:fs';
import { KfsError } from '../../../base/errors.ts';
import { prompt } from '../../terminal/prompt.ts';

/** Of a file or of standard input, the first line. `twice` for one that is new. */
export async function askPassphrase(
  file: string | undefined,
  twice: boolean,
  question = 'Passphrase of the backup:',
): Promise<string> {
  if (file !== undefined) return firstLine(file, twice);
  if (!process.stdin.isTTY) return firstLine(0, twice);
  const passphrase = await secret(question);
  if (twice && (await secret('The same passphrase again:')) !== passphrase) {
    throw new KfsError('usage', 'the two passphrases differ', { next: 'try again' });
  }
  return passphrase;
}

/** Asks on standard error, because standard output may be JSON. */
const secret = (message: string): Promise<string> =>
  prompt('you entered no passphrase', ({ password }) => password({ message }, { output: process.stderr }));

/** What could not be typed again from paper is refused for a new one; an old one was made of it as it is. */
function firstLine(file: string | 0, isNew: boolean): string {
  const bytes = readBytes(file);
  if (isNew && (!isUtf8(bytes) || bytes.includes(0))) {
    throw new KfsError('usage', "the passphrase isn't in UTF-8, so you couldn't type it later", {
      next: 'save the file as UTF-8 in your editor, or convert a file from Windows: iconv -f WINDOWS-1252 -t UTF-8',
    });
  }
  // The decoder leaves out the mark with which some editors begin a file.
  return new TextDecoder().decode(bytes).split('\n')[0]!.replace(/\r$/, '');
}

function readBytes(file: string | 0): Buffer {
  try {
    return readFileSync(file);
  } catch (cause) {
    throw new KfsError('usage', `the passphrase can't be read: ${(cause as Error).message}`, {
      cause,
      next: 'name a file that contains it: --passphrase-file FILE',
    });
  }
}
