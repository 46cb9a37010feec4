/**
 * Which files a publisher offers. Programs in Go have their pinned digests. Everything else changes with Debian's
 * packages, so publishers list their own results, by their paths in the cache: in the checkout, or in a release, with one
 * list for each build. These paths contain the digests of the builds' inputs, so a checkout with other inputs finds no entry.
 */

import { hash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { replaceFile } from '../../base/replace-file.ts';
import { cacheFolder } from '../builder/cache.ts';
import { filesBelow } from '../place.ts';
import { formatSums, parseSums, readSums, type Sums, sumsOf } from '../sums.ts';

export const PUBLISHED_LIST = join(import.meta.dirname, '..', '..', 'content', 'published.SHA256SUMS');

/** Marks a folder of the cache that was fetched, and says from where. */
export const FETCHED = '.fetched';

export const isFetched = (folder: string): boolean => existsSync(join(folder, FETCHED));

/** One flat directory holds several editions, and no web cache can answer with an older file. */
export const publishedName = (path: string, digest: string): string =>
  `${digest.slice(0, 16)}-${basename(path)}`;

/** GitHub refuses empty files, so these aren't published. The reader creates them. */
export const EMPTY = hash('sha256', '');

/** The files to publish for these paths in the cache, by their published names. */
export const publishedFiles = (sums: Sums): Record<string, string> =>
  Object.fromEntries(
    Object.entries(sums)
      .filter(([, digest]) => digest !== EMPTY)
      .map(([path, digest]) => [publishedName(path, digest), cacheFolder(path)]),
  );

/** The name of a build's list in a release. It's uploaded last, so it also says that the build is complete. */
export const listName = (folder: string): string =>
  `${relative(cacheFolder(), folder).replaceAll(/[^\w.-]/g, '-')}.SHA256SUMS`;

/** A path that stays inside its folder. */
const PLAIN_PATH = /^\w[\w.+-]*(\/\w[\w.+-]*)*$/;

/** The files in a list that a server has sent for this folder. Empty for anything else, such as a login page. */
export function parseList(text: string, folder: string): Sums {
  const sums = sumsUnder(parseSums(text), prefixOf(folder));
  const names = Object.keys(sums);
  const isList =
    names.length === text.trim().split('\n').length && names.every(name => PLAIN_PATH.test(name));
  return isList ? sums : {};
}

const prefixOf = (folder: string): string => `${relative(cacheFolder(), folder)}/`;

/** The entries below a prefix, without it. */
export const sumsUnder = (sums: Sums, prefix: string): Sums =>
  Object.fromEntries(
    Object.entries(sums).flatMap(([path, digest]) =>
      path.startsWith(prefix) ? [[path.slice(prefix.length), digest]] : [],
    ),
  );

/** The published files of a folder of the cache. */
export const publishedSums = async (folder: string, list = PUBLISHED_LIST): Promise<Sums> =>
  sumsUnder(await readSums(list), prefixOf(folder));

/** The digests of what these folders of the cache contain. Logs stay here, because they name the publisher's servers. */
export async function resultSums(folders: string[]): Promise<Sums> {
  const paths: string[] = [];
  for (const folder of folders)
    for (const file of await filesBelow(folder))
      if (!file.endsWith('.log')) paths.push(relative(cacheFolder(), join(folder, file)));
  return sumsOf(cacheFolder(), paths);
}

export const pinPublished = (sums: Sums, list = PUBLISHED_LIST): void => replaceFile(list, formatSums(sums));
