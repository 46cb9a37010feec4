/** Keeps `git clean -xdf` away from a state directory in the checkout. Git doesn't clean a nested repository. */
import { existsSync, mkdirSync, realpathSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { replaceFile } from '../../base/replace-file.ts';
import { BOOK_FOLDER } from '../../runner/state.ts';

/** Bare, so that `git add` and `git clean` don't work inside the directory either. */
const CONFIG = `# This empty repository keeps git clean from deleting your keys.
[core]
\trepositoryformatversion = 0
\tbare = true
`;

/** Elsewhere, the directory may be part of the reader's own repository, which a nested one would disturb. */
export function isExposed(root: string): boolean {
  const real = realpathSync(root);
  if (basename(real) !== '.kfs' && !real.startsWith(`${realpathSync(BOOK_FOLDER)}/`)) return false;
  const git = join(root, '.git');
  return !existsSync(join(git, 'HEAD')) && !statSync(git, { throwIfNoEntry: false })?.isFile();
}

/** These entries make a repository, as gitrepository-layout(5) describes. */
export function protect(root: string): void {
  const git = join(root, '.git');
  for (const name of ['objects', 'refs']) mkdirSync(join(git, name), { recursive: true });
  replaceFile(join(git, 'config'), CONFIG);
  replaceFile(join(git, 'HEAD'), 'ref: refs/heads/main\n');
}
