/** The book's parts and chapters in reading order, from `content/book.yaml`, or by name if that lists no parts. */

import type { Source } from '../../base/yaml-source.ts';
import type { Finding } from './finding.ts';
import { type Repository, repositoryOf } from './repository.ts';
import { NO_SETTINGS, readSettings, type Settings } from './schema.ts';
import { slugOfFile } from './slug.ts';

export interface OutlinePage {
  slug: string;
  title: string;
  /** What the reader has at the end of the page. */
  ends?: string;
  /** The heading that lists it in the contents, in place of its part or chapter. */
  under?: string;
  /** Path below the docs folder; absent while the page is not written. */
  file?: string;
}
export interface OutlineChapter extends OutlinePage {
  number: string;
  /** The pages after its first, which is the chapter's own. */
  pages: OutlinePage[];
}
export interface OutlinePart {
  slug: string;
  title: string;
  chapters: OutlineChapter[];
}
export interface Outline {
  title: string;
  parts: OutlinePart[];
  /** Files that are pages of the site but no chapters: the start page, 404 and, with a book.yaml, all at the root. */
  pages: string[];
  settings: Settings;
  /** The text of `book.yaml`, with its positions. */
  source?: Source;
  repository?: Repository;
  findings: Finding[];
}

/** `files` are the paths of all .md and .mdx files below the docs folder. */
export function outlineFromYaml(yaml: string, file: string, files: readonly string[]): Outline {
  const { settings, source, findings } = readSettings(yaml, file);
  if (findings.length > 0) return { title: '', parts: [], pages: [], settings, findings };
  const repository = repositoryOf(settings.repository);
  const named = { title: settings.title, ...(repository && { repository }), settings, source };
  if (settings.parts.length === 0) return { ...outlineFromFiles(files), ...named };
  const bySlug = new Map(files.map(path => [slugOfFile(path), path]));
  let counted = 0;
  const parts = settings.parts.map(part => {
    const number = part.numbered ? String(++counted) : '';
    return { slug: part.slug, title: part.title, chapters: chaptersOf(part, number, bySlug) };
  });
  const listed = new Set(pagesOf({ parts }).map(page => page.file));
  const others = files.filter(path => !listed.has(path));
  return {
    ...named,
    parts,
    pages: others.filter(path => !path.includes('/')),
    findings: [
      ...sameAddresses(files),
      ...others
        .filter(path => path.includes('/') && bySlug.get(slugOfFile(path)) === path)
        .map(path => unlisted(path, file)),
    ],
  };
}

function chaptersOf(
  part: Settings['parts'][number],
  number: string,
  bySlug: Map<string, string>,
): OutlineChapter[] {
  const toPage = ({ slug: name, title, ends, under }: Omit<OutlinePage, 'file'>): OutlinePage => {
    const slug = `${part.slug}/${name}`;
    const file = bySlug.get(slug);
    return { slug, title, ...(ends && { ends }), ...(under && { under }), ...(file && { file }) };
  };
  return part.chapters.map((chapter, index) => ({
    ...toPage(chapter),
    number: number === '' ? '' : `${number}.${index + 1}`,
    pages: chapter.pages.map(toPage),
  }));
}

export const titleOfBook = ({ title }: Outline): string => title || 'Runbook';

/** Every page of every chapter, in reading order. */
export const pagesOf = ({ parts }: Pick<Outline, 'parts'>): OutlinePage[] =>
  parts.flatMap(part => part.chapters.flatMap(chapter => [chapter, ...chapter.pages]));

const aboutFile = (path: string, problem: Pick<Finding, 'what' | 'why' | 'mend'>): Finding => ({
  place: { file: `content/docs/${path}`, line: 1, column: 1 },
  rule: 'outline',
  ...problem,
});

const unlisted = (path: string, outline: string): Finding =>
  aboutFile(path, {
    what: "the page isn't in the outline",
    why: "readers wouldn't find it",
    mend: `add it to ${outline}`,
  });

/** An address has neither a file's number nor its extension. */
const sameAddresses = (files: readonly string[]): Finding[] =>
  [...Map.groupBy(files, slugOfFile)].flatMap(([slug, [first, ...others]]) =>
    others.map(path =>
      aboutFile(path, {
        what: `the page has the same address as ${first}, /${slug}${slug && '/'}`,
        why: 'the site could show only one of them',
        mend: 'rename one of the two',
      }),
    ),
  );

/** A part runs as a whole, so nothing can lie between its chapters. */
const interrupted = (chapters: readonly string[]): Finding[] =>
  chapters.flatMap((path, index) => {
    const before = chapters.slice(0, index).findLastIndex(other => partOf(other) === partOf(path));
    if (before < 0 || folderOf(chapters[index - 1]!) === folderOf(path)) return [];
    return aboutFile(path, {
      what: `the page is in the same part as ${chapters[before]}, but isn't next to it by its name`,
      why: "the chapters wouldn't run in the order of their names",
      mend: 'move it to a folder with another name',
    });
  });

/** Folder by folder: `index` comes first, and 2 before 10. */
const sortKey = (path: string): string =>
  path
    .replace(/(\/index)?\.mdx?$/, '')
    .replaceAll('/', '\0')
    .replace(/\d+/g, digits => digits.padStart(20, '0'));

/** Folders are parts and files chapters, by name; files at the root are a part without a folder. */
export function outlineFromFiles(files: readonly string[]): Outline {
  const chapters = files
    .filter(path => !isPage(path))
    .sort((a, b) => Number(sortKey(a) > sortKey(b)) - Number(sortKey(a) < sortKey(b)));
  const folders = [...new Set(chapters.map(folderOf))];
  return {
    title: '',
    parts: folders.map(folder => ({
      slug: folder === '' ? '' : slugOfFile(folder),
      title: slugOfFile(folder) || 'Chapters',
      chapters: chapters
        .filter(path => folderOf(path) === folder)
        .map(path => ({ slug: slugOfFile(path), title: '', number: '', file: path, pages: [] })),
    })),
    pages: files.filter(isPage),
    settings: NO_SETTINGS,
    findings: [...sameAddresses(files), ...interrupted(chapters)],
  };
}

const folderOf = (path: string): string => path.split('/').slice(0, -1).join('/');
const partOf = (path: string): string => slugOfFile(folderOf(path));
const isPage = (path: string): boolean => /^(index|404)\.mdx?$/.test(path);
