/** Where somebody has published the results of this book's builds. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseDocument } from 'yaml';
import { z } from 'zod';
import { KfsError } from '../../base/errors.ts';
import { readJson } from '../../base/json-file.ts';
import { remoteOf, webAddress } from './remote.ts';

const CHECKOUT = join(import.meta.dirname, '..', '..');

export interface Publisher {
  /** The directory with the files, without a slash at its end. */
  address: string;
  /** Set for a repository's release, which has a list of digests for each build. */
  repository?: string;
  /** Its lists count where this checkout has no digests, because the checkout's code comes from there, too. */
  isTrusted: boolean;
}

/** The tag of the release that has this edition's builds. */
export function releaseTag(checkout = CHECKOUT): string {
  const file = join(checkout, 'package.json');
  return `builds-${readJson(file, z.object({ version: z.string() }), 'git restore package.json')?.version}`;
}

/** In the order in which they're asked. Empty if everything is to be built from source. */
export function publishers(env: NodeJS.ProcessEnv = process.env, checkout = CHECKOUT): Publisher[] {
  const named = env.KFS_RELEASES?.trim();
  if (named) return directory(named, 'KFS_RELEASES');
  const book = parseDocument(readFileSync(join(checkout, 'content', 'book.yaml'), 'utf8'));
  const setting = (key: string) => String(book.get(key) ?? '').trim();
  if (setting('releases')) return directory(setting('releases'), '`releases` in content/book.yaml');
  // A fork has no releases of its own at first. Its `upstream` is somebody else's, so only pinned files come from there.
  const found = [
    ...release(checkout, remoteOf(checkout, 'origin'), true),
    ...release(checkout, setting('repository'), true),
    ...release(checkout, remoteOf(checkout, 'upstream'), false),
  ];
  return found.filter(({ address }, index) => found.findIndex(one => one.address === address) === index);
}

/** GitHub's layout, which Forgejo and Gitea share. */
function release(checkout: string, remote: string | undefined, isOwn: boolean): Publisher[] {
  const repository = remote && webAddress(remote);
  if (!repository) return [];
  const isSecure = /^(https:|http:\/\/127\.0\.0\.1[:/])/.test(repository);
  const address = `${repository}/releases/download/${releaseTag(checkout)}`;
  return [{ address, repository, isTrusted: isOwn && isSecure }];
}

function directory(text: string, source: string): Publisher[] {
  if (text.toLowerCase() === 'none') return [];
  // A release's page, as the browser shows it, has its files in the directory beside it.
  const url = URL.parse(text.replace('/releases/tag/', '/releases/download/'));
  if (url && /^https?:$/.test(url.protocol) && url.href === url.origin + url.pathname)
    return [{ address: url.href.replace(/\/+$/, ''), isTrusted: false }];
  // The value isn't repeated, because it may contain a password.
  throw new KfsError('usage', `${source} isn't the address of a directory`, {
    next: 'write it like https://example.org/book/releases, without a password, ? or #, or write none to build from source',
  });
}
