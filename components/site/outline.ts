/** The outline as pages show it: parts and chapters in reading order, numbered, with what is written already. */
import type { CompiledBook } from '../../runner/book/compile.ts';
import { leavesOut } from '../../runner/book/left-out.ts';
import { stepById } from '../../runner/book/order.ts';
import { type OutlinePage, titleOfBook } from '../../runner/book/outline.ts';

export interface ShownPage {
  /** `before/rules`, the page's path. */
  slug: string;
  title: string;
  written: boolean;
  /** The reader's time. A chapter counts all its pages. */
  allowMs: number;
  /** All its steps are lessons or drills. */
  optional: boolean;
  /** What holds at its end, as `book.yaml` says; may be nothing. */
  ends: string;
  under: string;
}

export interface ShownChapter extends ShownPage {
  /** `2.3`, or nothing in an unnumbered part. */
  number: string;
  /** The pages after its first. */
  pages: ShownPage[];
}

export interface ShownPart {
  slug: string;
  title: string;
  chapters: ShownChapter[];
}

export interface ShownOutline {
  title: string;
  /** The address of the published book. */
  site?: string;
  parts: ShownPart[];
}

export function shownOutline({ outline, manifest }: CompiledBook): ShownOutline {
  const written = new Map(
    manifest.chapters.flatMap(chapter => [...chapter.pages, chapter]).map(page => [page.slug, page]),
  );
  const shown = ({ slug, title, ends = '', under = '' }: OutlinePage): ShownPage => {
    const page = written.get(slug);
    const steps = page?.steps.map(id => stepById(manifest, id)) ?? [];
    const pages = manifest.chapters.find(chapter => chapter.slug === slug)?.pages ?? [page];
    return {
      slug,
      title: typographic(title || page?.title || slug),
      written: page !== undefined,
      allowMs: pages.reduce((sum, one) => sum + (one?.allowMs ?? 0), 0),
      optional: steps.length > 0 && steps.every(step => leavesOut('route', step)),
      ends: typographic(ends),
      under: typographic(under),
    };
  };
  return {
    title: titleOfBook(outline),
    ...(outline.settings.site && { site: outline.settings.site }),
    parts: outline.parts.map(part => ({
      slug: part.slug,
      title: typographic(part.title),
      chapters: part.chapters.map(chapter => ({
        ...shown(chapter),
        number: chapter.number,
        pages: chapter.pages.map(shown),
      })),
    })),
  };
}

/** The contents, with each page that has `under` below that heading. A new heading goes before the last part. */
export function contentsOf({ parts }: ShownOutline): Omit<ShownPart, 'slug'>[] {
  const listed = parts.flatMap(({ title, chapters }) =>
    chapters.flatMap(chapter => [
      { ...chapter, under: chapter.under || title, pages: chapter.pages.filter(({ under }) => !under) },
      ...chapter.pages.filter(({ under }) => under).map(page => ({ ...page, number: '', pages: [] })),
    ]),
  );
  const order = parts.map(({ title }) => title);
  const placeOf = (title: string) => (order.includes(title) ? order.indexOf(title) : order.length - 1.5);
  return [...Map.groupBy(listed, ({ under }) => under)]
    .map(([title, chapters]) => ({ title, chapters }))
    .sort((a, b) => placeOf(a.title) - placeOf(b.title));
}

/** The chapter of a page, with its part; undefined for a page that is no chapter's. */
export function chapterOf(
  { parts }: ShownOutline,
  slug: string,
): { part: ShownPart; chapter: ShownChapter } | undefined {
  for (const part of parts)
    for (const chapter of part.chapters)
      if ([chapter, ...chapter.pages].some(page => page.slug === slug)) return { part, chapter };
  return undefined;
}

/** Titles do not pass through Markdown, which makes quotation marks and apostrophes curly. */
export const typographic = (text: string): string =>
  text
    .replace(/(^|[\s(])"/g, '$1“')
    .replace(/"/g, '”')
    .replace(/'/g, '’');
