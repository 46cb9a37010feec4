/** The book's parts and chapters in reading order, from `content/book.yaml`, or by name for a folder without one. */

import { parseDocument } from 'yaml';
import type { Place } from '../../base/errors.ts';
import type { Finding } from './finding.ts';
import type { WrittenHooks } from './hooks.ts';
import { type Repository, repositoryOf } from './repository.ts';
import type { WrittenRoute, WrittenRoutes } from './routes.ts';
import { slugOfFile } from './slug.ts';

export interface OutlinePage {
  slug: string;
  title: string;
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
  hooks?: WrittenHooks;
  procedures?: WrittenHooks;
  routes?: WrittenRoutes;
  retired?: Record<string, string>;
  equivalent?: Record<string, string>;
  included?: { steps: Record<string, string[]>; place: Place };
  repository?: Repository;
  findings: Finding[];
}

interface WrittenPage {
  slug: string;
  title: string;
}
interface Written {
  title?: string;
  repository?: unknown;
  hooks?: WrittenHooks['steps'];
  procedures?: WrittenHooks['steps'];
  routes?: WrittenRoute[];
  retired?: Record<string, string>;
  equivalent?: Record<string, string>;
  included?: Record<string, string[]>;
  parts?: (WrittenPage & { numbered?: boolean; chapters?: (WrittenPage & { pages?: WrittenPage[] })[] })[];
}

/** `files` are the paths of all .md and .mdx files below the docs folder. */
export function outlineFromYaml(yaml: string, file: string, files: readonly string[]): Outline {
  const document = parseDocument(yaml);
  const error = document.errors[0];
  if (error) {
    const position = error.linePos?.[0];
    const place = { file, line: position?.line ?? 1, column: position?.col ?? 1 };
    const why = error.message.split('\n')[0] ?? '';
    return empty([{ place, rule: 'outline', what: "the outline isn't valid YAML", why, mend: 'correct it' }]);
  }
  const written = (document.toJS() ?? {}) as Written;
  const bySlug = new Map(files.map(path => [slugOfFile(path), path]));
  let counted = 0;
  const parts = (written.parts ?? []).map(part => {
    const number = part.numbered === false ? '' : String(++counted);
    return { slug: part.slug, title: part.title, chapters: chaptersOf(part, number, bySlug) };
  });
  const listed = new Set(pagesOf({ parts }).map(page => page.file));
  const others = files.filter(path => !listed.has(path));
  const placeOf = (key: string) => {
    const line = yaml.split('\n').findIndex(text => text.startsWith(`${key}:`)) + 1;
    return { file, line, column: 1 };
  };
  const repository = written.repository ? repositoryOf(written.repository) : undefined;
  return {
    title: written.title ?? '',
    ...(written.included && { included: { steps: written.included, place: placeOf('included') } }),
    ...(written.equivalent && { equivalent: written.equivalent }),
    ...(written.retired && { retired: written.retired }),
    ...(written.hooks && { hooks: { steps: written.hooks, place: placeOf('hooks') } }),
    ...(written.procedures && { procedures: { steps: written.procedures, place: placeOf('procedures') } }),
    ...(written.routes && { routes: { routes: written.routes, place: placeOf('routes') } }),
    ...(repository && { repository }),
    parts,
    pages: others.filter(path => !path.includes('/')),
    findings: [
      ...others.filter(path => path.includes('/')).map(path => unlisted(path, file)),
      ...(written.repository && !repository ? [badRepository(placeOf('repository'))] : []),
    ],
  };
}

function chaptersOf(
  part: NonNullable<Written['parts']>[number],
  number: string,
  bySlug: Map<string, string>,
): OutlineChapter[] {
  const toPage = ({ slug: name, title }: WrittenPage): OutlinePage => {
    const slug = `${part.slug}/${name}`;
    const file = bySlug.get(slug);
    return { slug, title, ...(file === undefined ? {} : { file }) };
  };
  return (part.chapters ?? []).map((chapter, index) => ({
    ...toPage(chapter),
    number: number === '' ? '' : `${number}.${index + 1}`,
    pages: (chapter.pages ?? []).map(toPage),
  }));
}

export const titleOfBook = ({ title }: Outline): string => title || 'Kubernetes From Scratch';

/** Every page of every chapter, in reading order. */
export const pagesOf = ({ parts }: Pick<Outline, 'parts'>): OutlinePage[] =>
  parts.flatMap(part => part.chapters.flatMap(chapter => [chapter, ...chapter.pages]));

const unlisted = (path: string, outline: string): Finding => ({
  place: { file: `content/docs/${path}`, line: 1, column: 1 },
  rule: 'outline',
  what: "the page isn't in the outline",
  why: "readers wouldn't find it",
  mend: `add it to ${outline}`,
});

const badRepository = (place: Finding['place']): Finding => ({
  place,
  rule: 'outline',
  what: "`repository` isn't the public address of a repository",
  why: 'the book makes its clone command and its edit links from it',
  mend: 'write https://HOST/OWNER/NAME, and add #BRANCH unless the branch is main',
});

const empty = (findings: Finding[]): Outline => ({ title: '', parts: [], pages: [], findings });

/** Folders are parts and files chapters, by name; files at the root are a part without a folder. */
export function outlineFromFiles(files: readonly string[]): Outline {
  const chapters = [...files].filter(path => !isPage(path)).sort();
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
    findings: [],
  };
}

const folderOf = (path: string): string => path.split('/').slice(0, -1).join('/');
const isPage = (path: string): boolean => /^(index|404)\.mdx?$/.test(path);
