/** Puts a built site into its directory, which may also hold files of its owner, such as `.git` and `CNAME`. */
import { existsSync, lstatSync, readdirSync, readFileSync } from 'node:fs';
import { copyFile, mkdir, rename, rm, rmdir } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { KfsError } from '../../base/errors.ts';
import { replaceFile } from '../../base/replace-file.ts';

/** Lists the files that a build has written, one on each line. No build replaces or removes any other. */
const LIST = '.kfs-site';
const DRAFTS = '.kfs-site-drafts';

const has = (path: string): boolean => lstatSync(path, { throwIfNoEntry: false }) !== undefined;

const refusal = (what: string, next = 'name another directory with --out') =>
  new KfsError('refused', what, { next });

/** A mistyped `--out` must not scatter a site among somebody's documents, or over another site. */
export function refuseForeign(out: string): void {
  if (has(out) && !existsSync(out))
    throw refusal(
      `${out} is a link to something that isn't there`,
      "create the link's target, or remove the link",
    );
  if (!existsSync(out) || has(join(out, LIST)) || isUnlistedSite(out)) return;
  const foreign = readdirSync(out).find(name => !name.startsWith('.') && name !== 'CNAME');
  if (foreign) throw refusal(`${out} contains ${foreign}, and no site that kfs has built`);
}

/** A site of ours is known without its list, too. Other sites from Astro have `_astro`, too. */
const isUnlistedSite = (out: string): boolean =>
  !has(join(out, LIST)) && ['_astro', 'manifest.json', 'progress'].every(name => has(join(out, name)));

/**
 * `extra` has further files: the name in the site, and the file to copy. Everything is copied before anything is replaced,
 * and pages come last, so that a server never hands out a page whose styles are missing.
 */
export async function placeSite(site: string, extra: Record<string, string>, out: string): Promise<void> {
  const sources = new Map([
    ...filesIn(site).map(name => [name, join(site, name)] as const),
    ...Object.entries(extra),
  ]);
  const isPage = (name: string) => Number(name.endsWith('.html'));
  const names = [...sources.keys()].sort((one, other) => isPage(one) - isPage(other));
  const earlier = earlierFiles(out, names);
  const foreign = names.find(name => !earlier.has(name) && wouldLose(join(out, name)));
  if (foreign)
    throw refusal(
      `the site has a file ${foreign}, but kfs didn't write the one in ${out}`,
      'move that file away',
    );
  const drafts = join(out, DRAFTS);
  try {
    await mkdir(drafts, { recursive: true });
    for (const [index, name] of names.entries())
      await copyFile(sources.get(name)!, join(drafts, String(index)));
    // After an interruption, the next build must know the files of both sites.
    writeList(out, new Set([...earlier, ...names]));
    for (const [index, name] of names.entries()) {
      await mkdir(dirname(join(out, name)), { recursive: true });
      await rename(join(drafts, String(index)), join(out, name));
    }
    for (const name of earlier) if (!sources.has(name)) await remove(out, name);
    writeList(out, names);
  } finally {
    await rm(drafts, { recursive: true, force: true });
  }
}

/** An empty file, such as `.nojekyll`, has nothing to lose. */
const wouldLose = (path: string): boolean => Boolean(lstatSync(path, { throwIfNoEntry: false })?.size);

const filesIn = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter(entry => !entry.isDirectory())
    .map(({ parentPath, name }) => relative(folder, join(parentPath, name)));

function earlierFiles(out: string, names: string[]): Set<string> {
  if (isUnlistedSite(out))
    return new Set([...names, ...filesIn(join(out, '_astro')).map(name => `_astro/${name}`)]);
  const lines = has(join(out, LIST)) ? readFileSync(join(out, LIST), 'utf8').split('\n') : [];
  return new Set(lines.filter(line => line.split('/').every(part => !['', '.', '..'].includes(part))));
}

const writeList = (out: string, names: Iterable<string>): void =>
  replaceFile(join(out, LIST), `${[...names].sort().join('\n')}\n`);

/** Also removes the directories that this leaves empty. */
async function remove(out: string, name: string): Promise<void> {
  await rm(join(out, name), { force: true });
  for (let folder = dirname(name); folder !== '.'; folder = dirname(folder))
    await rmdir(join(out, folder)).catch(() => {});
}
