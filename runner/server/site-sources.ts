/** The files that the pages are made from. */
import { hash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';

export interface SitePlaces {
  /** The checkout, whose components, styles and settings make the pages. */
  checkout: string;
  /** Folder of the book. */
  book: string;
}

export interface Sources {
  /** Over all names and contents, wherever the book and the checkout are. */
  digest: string;
  /** The digest of each file, by its path. */
  files: Map<string, string>;
}

/** What in the checkout makes a page, beside the book itself. */
const MAKERS = [
  'astro.config.mjs',
  'content.config.ts',
  'ec.config.mjs',
  'components',
  'pages',
  'styles',
  'public',
  'package-lock.json',
  // The pages show files of the program, and say which suites have passed with it.
  'kfs',
  'base',
  'cli',
  'cluster',
  'runner',
  'lab',
  'software',
  'e2e',
];

/** Hidden files, among them a state directory, and what editors leave beside a file. */
export const isIgnored = (name: string): boolean =>
  /^[.#]|~$|\.mdx[._]|\.test\.ts$|^node_modules$/.test(name);

const ofBook = (book: string): string[] => [
  [join(book, 'content')].find(existsSync) ?? book,
  join(book, 'public'),
];

/** It blocks, because that takes a fifth of the time. */
export function readSources({ checkout, book }: SitePlaces): Sources {
  const files = new Map<string, string>();
  const named: string[] = [];
  for (const root of [...MAKERS.map(maker => join(checkout, maker)), ...ofBook(book)])
    for (const { path, isFolder } of entriesOf(root)) {
      const content = isFolder ? undefined : unlessGone(() => readFileSync(path));
      if (!content) continue;
      files.set(path, hash('sha256', content));
      named.push(relative(root, path), files.get(path)!);
    }
  return { digest: hash('sha256', named.join('\0')).slice(0, 16), files };
}

/** Added, changed, or removed. */
export const editedFiles = (before: Sources, after: Sources): string[] =>
  [...new Set([...before.files.keys(), ...after.files.keys()])].filter(
    file => before.files.get(file) !== after.files.get(file),
  );

/** Where an author edits: in the book, and in `software`, whose files the pages include. */
export const authorsFolders = ({ checkout, book }: SitePlaces): string[] =>
  [...ofBook(book), join(checkout, 'software')].flatMap(root =>
    entriesOf(root).flatMap(({ path, isFolder }) => (isFolder ? [path] : [])),
  );

/** The path itself and all below it, in a fixed order. */
function entriesOf(
  path: string,
  isFolder = statSync(path, { throwIfNoEntry: false })?.isDirectory(),
): { path: string; isFolder: boolean }[] {
  if (isFolder === undefined) return [];
  const inside = (isFolder && unlessGone(() => readdirSync(path, { withFileTypes: true }))) || [];
  const below = inside
    .filter(entry => !isIgnored(entry.name) && (entry.isFile() || entry.isDirectory()))
    .sort((one, other) => (one.name < other.name ? -1 : 1))
    .flatMap(entry => entriesOf(join(path, entry.name), entry.isDirectory()));
  return [{ path, isFolder }, ...below];
}

/** An editor may remove a file between our listing and our reading. */
export function unlessGone<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}
