/** The tables "What can go wrong" of a chapter's pages, as a reader uses them: by what is seen. */
import { type CompiledBook, readBook } from '../../runner/book/compile.ts';
import { CHECKOUT } from '../../runner/state.ts';

const books = new Map<string, Promise<CompiledBook>>();

/** Every mistake looks at the book, so it's read only once. */
export const bookIn = (folder: string): Promise<CompiledBook> =>
  books.get(folder) ?? books.set(folder, readBook(folder)).get(folder)!;

/** What the row says to do whose first column has these words as code, if it says something. */
export async function todoOf(chapter: string, words: string, book = CHECKOUT): Promise<string | undefined> {
  const { manifest, chapters: compiled } = await bookIn(book);
  const pages = manifest.chapters.find(({ slug }) => slug === chapter)?.pages.map(({ slug }) => slug) ?? [];
  const tables = compiled
    .filter(({ page }) => pages.includes(page.slug))
    .map(({ parsed }) => parsed.source.split('\n## What can go wrong\n')[1] ?? '');
  const rows = tables.flatMap(table => table.split('\n')).map(line => line.split(/(?<!\\) ?\| ?/));
  const row = rows.find(([, seen = '', means = '', todo = '']) => {
    return seen.includes(`\`${words}\``) && means.trim() !== '' && todo.trim() !== '';
  });
  return row?.[3];
}

/** An ellipsis stands for anything, and a blank for any space: a terminal may have broken the line. */
export function patternOf(words: string): RegExp {
  const literal = (text: string) => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&').replace(/\s+/g, '\\s+');
  return new RegExp(words.split('…').map(literal).join('[\\s\\S]{0,300}?'));
}
