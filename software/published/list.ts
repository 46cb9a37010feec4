/**
 * Which files a publisher offers. Programs in Go have their pinned digests. Everything else changes with Debian's
 * packages, so the publisher pins his own results, by their paths in the cache. These paths contain the digests of the
 * builds' inputs, so a checkout with other inputs finds no entry.
 */

import { existsSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { replaceFile } from '../../base/replace-file.ts';
import { cacheFolder } from '../builder/cache.ts';
import { filesBelow } from '../place.ts';
import { formatSums, readSums, type Sums, sumsOf } from '../sums.ts';

export const PUBLISHED_LIST = join(import.meta.dirname, '..', '..', 'content', 'published.SHA256SUMS');

/** Marks a folder of the cache that was fetched, and says from where. */
export const FETCHED = '.fetched';

export const isFetched = (folder: string): boolean => existsSync(join(folder, FETCHED));

/** One flat directory holds several editions, and no web cache can answer with an older file. */
export const publishedName = (path: string, digest: string): string =>
  `${digest.slice(0, 16)}-${basename(path)}`;

/** The entries below a prefix, without it. */
export const sumsUnder = (sums: Sums, prefix: string): Sums =>
  Object.fromEntries(
    Object.entries(sums).flatMap(([path, digest]) =>
      path.startsWith(prefix) ? [[path.slice(prefix.length), digest]] : [],
    ),
  );

/** The published files of a folder of the cache. */
export const publishedSums = async (folder: string, list = PUBLISHED_LIST): Promise<Sums> =>
  sumsUnder(await readSums(list), `${relative(cacheFolder(), folder)}/`);

/** The digests of what these folders of the cache contain. Logs stay here, because they name the publisher's servers. */
export async function resultSums(folders: string[]): Promise<Sums> {
  const paths: string[] = [];
  for (const folder of folders)
    for (const file of await filesBelow(folder))
      if (!file.endsWith('.log')) paths.push(relative(cacheFolder(), join(folder, file)));
  return sumsOf(cacheFolder(), paths);
}

export const pinPublished = (sums: Sums, list = PUBLISHED_LIST): void => replaceFile(list, formatSums(sums));
