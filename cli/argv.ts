/** The command line before it is parsed: which words are another program's, and what `~` means in ours. */
import { existsSync } from 'node:fs';
import { KfsError } from '../base/errors.ts';
import { fromHome } from '../base/home.ts';

/** Options before the command that have their value in a word of its own. */
export const VALUED = ['--state', '--plan', '--book'];

/** How many words these commands have themselves. What follows belongs to the machine, or to another program. */
const OURS: Record<string, number> = { 'lab ssh': 3, 'lab exec': 2, shell: 1 };

/** Words that are not another program's. */
export const ownWords = (argv: string[]): string[] => argv.slice(0, endOfOurs(argv));

export function prepare(argv: string[]): string[] {
  const own = ownWords(argv).map((word, at) => withHome(word, argv[at - 1]));
  refuseDash(own);
  const rest = argv.slice(own.length);
  return rest.length === 0 || rest[0] === '--' ? [...own, ...rest] : [...own, '--', ...rest];
}

/** No command reads `-` as standard input or output, so each would create or look for a file with that name. */
function refuseDash(words: string[]): void {
  if (!words.some(word => /^(--[a-z-]+=)?-$/.test(word))) return;
  throw new KfsError('usage', "kfs doesn't take - for standard input or output", {
    next: 'name a file. To read a passphrase from a pipe, name /dev/stdin',
  });
}

/** As with ssh itself: the first word of the command ends what is for us, options and all. */
function endOfOurs(argv: string[]): number {
  const words: string[] = [];
  for (let at = 0; at < argv.length; at++) {
    const word = argv[at]!;
    if (word === '--') return at;
    if (word.startsWith('-')) {
      if (VALUED.includes(word)) at++;
      continue;
    }
    if (words.length === OURS[words.slice(0, 2).join(' ')]) return at;
    words.push(word);
  }
  return argv.length;
}

/** Bash leaves the `~` of `--state=~/x` as it is, and a folder called `~` is one that somebody removes with his home. */
function withHome(word: string, before: string | undefined): string {
  const [, option = '', path = ''] = /^(--[a-z-]+=)?(~.*)$/s.exec(word) ?? [];
  const isKey = option === '--ssh-key=' || (option === '' && before === '--ssh-key');
  if (path === '' || isKey) return word; // the plan keeps the key's path as written, and reads the ~ itself
  const full = fromHome(path);
  if (full === path) {
    if (!path.includes('/')) return word;
    throw new KfsError('usage', `kfs can't find the home directory in ${path}`, {
      next: 'write the full path',
    });
  }
  if (path.includes('/') && existsSync(path)) {
    throw new KfsError(
      'usage',
      `this directory contains a directory named ~ with ${path} in it, but you may mean ${full}`,
      {
        next: `move it there: mv './${path}' '${full}'`,
      },
    );
  }
  return option + full;
}
