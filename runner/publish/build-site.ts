/** Builds the pages of a book with Astro. */
import { mkdir, mkdtempDisposable } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { KfsError } from '../../base/errors.ts';
import { withLock } from '../../base/lock.ts';
import { CHECKOUT } from '../state.ts';
import type { Downloads } from './downloads.ts';
import { placeSite, refuseForeign } from './site-folder.ts';

export interface BuildOptions {
  /** Folder that holds `content/docs`, or the docs folder itself. */
  book: string;
  /** Path under which the site will be served: `/`, `/book/`. */
  base: string;
  /** The site's public address, in place of `site` in book.yaml. */
  site?: string | undefined;
  /** In place of `repository` in book.yaml. */
  repository?: string | undefined;
  /** Folder to write, once the build has succeeded. Only the files of an earlier build are replaced. */
  out: string;
  /** Called with what Astro prints, as it prints it; default: nowhere. */
  log?: (text: string) => void;
  /** With the page that holds the whole book, to be printed. */
  print?: boolean;
  /** What the pages offer for download. */
  downloads?: Downloads;
  /** Further files for the root of the site: the name there, and the file to copy. */
  files?: Record<string, string>;
  /** Ends the build; the site that was there stays. */
  signal?: AbortSignal;
}

const ASTRO = join(CHECKOUT, 'node_modules', 'astro', 'bin', 'astro.mjs');
const CACHE = join(CHECKOUT, 'node_modules', '.cache', 'kfs-site');

/**
 * Builds aside, so that a failed build leaves the site on `out` as it was. Aside is inside the checkout, wherever
 * `out` is: what Astro runs while it renders the pages finds its packages from there. Each build has a folder and a
 * cache of its own there.
 */
export async function buildSite(options: BuildOptions): Promise<void> {
  const out = resolve(options.out);
  refuseForeign(out);
  const { compileBook } = await import('../book/compile.ts');
  await compileBook(options.book); // what is wrong with the book is said in its own words, and before Astro starts
  await using temporary = await buildFolder();
  const aside = temporary.path;
  const site = join(aside, 'site');
  const build = async () => (await startAstro({ ...options, out: site }, join(aside, 'cache'))).ended;
  await withAstroLock(build, options.signal);
  await placeSite(site, options.files ?? {}, out);
}

export async function buildFolder() {
  await mkdir(CACHE, { recursive: true });
  return mkdtempDisposable(join(CACHE, 'build-'));
}

/** Astro keeps the list of chapters in the checkout, so two of its commands at once would read each other's. */
export async function withAstroLock<T>(work: () => Promise<T>, signal?: AbortSignal): Promise<T> {
  await mkdir(CACHE, { recursive: true });
  return withLock(join(CACHE, 'build.lock'), work, Number.POSITIVE_INFINITY, signal);
}

/** With `assets`, it's the build of `start-renderer.ts`. */
export async function startAstro(
  { book, base, site, repository, out, log, print, downloads, signal }: BuildOptions,
  cache: string,
  assets?: string,
) {
  // A start that finds the site in the cache doesn't need execa.
  const { execa } = await import('execa');
  const child = execa(process.execPath, [ASTRO, 'build'], {
    cwd: CHECKOUT,
    env: {
      ASTRO_TELEMETRY_DISABLED: '1',
      KFS_SITE_BOOK: resolve(book),
      KFS_SITE_BASE: base,
      KFS_SITE_OUT: out,
      KFS_SITE_CACHE: cache,
      KFS_SITE_COLORS: join(CACHE, 'colors'),
      KFS_SITE_ASSETS: assets,
      KFS_SITE_DOWNLOADS: JSON.stringify(downloads ?? {}),
      KFS_SITE_ADDRESS: site,
      KFS_SITE_REPOSITORY: repository,
      ...(print && { KFS_SITE_PRINT: '1' }),
    },
    stdin: 'ignore',
    ipc: true,
    buffer: false,
    reject: false,
    cancelSignal: signal,
  });
  let tail = '';
  const collect = (chunk: Buffer) => {
    const text = chunk.toString();
    tail = (tail + text).slice(-4000);
    log?.(text);
  };
  child.stdout.on('data', collect);
  child.stderr.on('data', collect);
  const ended = child.then(({ failed, shortMessage }) => {
    signal?.throwIfAborted();
    if (!failed) return;
    throw new KfsError('book-invalid', `the site does not build\n${tail.trim() || shortMessage}`, {
      next: oddPath([CHECKOUT, resolve(book)]) ?? 'fix the problem shown above',
    });
  });
  return { child, ended };
}

/** Astro and Vite put paths into JavaScript, URLs, and glob patterns without escaping them. */
export function oddPath(folders: string[]): string | undefined {
  for (const folder of folders) {
    const odd = folder.match(/['"`\\#?%$*!()[\]{}\n]/)?.[0];
    if (odd)
      return `the character ${odd} in ${folder} can break the build: move the directory to a path without it. Otherwise, fix the problem shown above`;
  }
  return undefined;
}
