/** Where somebody has published the results of this book's builds. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseDocument } from 'yaml';
import { KfsError } from '../../base/errors.ts';

const BOOK = join(import.meta.dirname, '..', '..', 'content', 'book.yaml');

/** Without a slash at its end. Undefined if everything is to be built from source. */
export function releasesAddress(env: NodeJS.ProcessEnv = process.env, book = BOOK): string | undefined {
  const named = env.KFS_RELEASES?.trim();
  const text = named || String(parseDocument(readFileSync(book, 'utf8')).get('releases') ?? '').trim();
  if (text === '' || text.toLowerCase() === 'none') return undefined;
  const url = URL.parse(text);
  if (url && /^https?:$/.test(url.protocol) && url.href === url.origin + url.pathname)
    return url.href.replace(/\/+$/, '');
  // The value isn't repeated, because it may contain a password.
  throw new KfsError(
    'usage',
    `${named ? 'KFS_RELEASES' : '`releases` in content/book.yaml'} isn't the address of a directory`,
    {
      next: 'write it like https://example.org/book/releases, without a password, ? or #, or write none to build from source',
    },
  );
}
