/** Reads a book from disk: the thin part around the pure compiler. */

import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import { KfsError } from '../../base/errors.ts';
import { type CompiledChapter, compileChapter } from './chapter.ts';
import { equivalentsIn } from './equivalent.ts';
import { BookError, type Finding } from './finding.ts';
import { healthTestsIn } from './health.ts';
import { rolesOf } from './hosts.ts';
import type { Chapter, Manifest, Page } from './manifest.ts';
import { cachedManifest } from './manifest-cache.ts';
import { type Outline, type OutlineChapter, outlineFromFiles, outlineFromYaml } from './outline.ts';
import { routeOf } from './routes.ts';
import { crossFindings } from './rules/cross.ts';
import { troublesOf } from './troubles.ts';

export { findStep, stepById } from './order.ts';

export interface CompiledBook {
  /** Complete even when there are findings, as far as could be read. */
  manifest: Manifest;
  outline: Outline;
  /** Every page of every chapter, in reading order. */
  chapters: CompiledChapter[];
  /** Pages of the site that are no chapters: the start page and the like. */
  pages: CompiledChapter[];
  /** What keeps the book from compiling. */
  findings: Finding[];
}

/** The pages as they were last compiled, by their files. Whoever reads a book repeatedly passes the same one each time. */
export type ChapterMemory = Map<string, { input: string; compiled: CompiledChapter }>;

/** The whole book as data. Throws one `BookError` with every problem. `dir` holds `content/docs`, or is that folder. */
export const compileBook = (dir: string): Promise<Manifest> =>
  cachedManifest(dir, async () => (await readValidBook(dir)).manifest);

export async function readValidBook(dir: string, memory?: ChapterMemory): Promise<CompiledBook> {
  const book = await readBook(dir, memory);
  if (book.findings.length > 0) throw new BookError(book.findings);
  return book;
}

/** Like `readValidBook`, with what was found rather than an error. */
export async function readBook(dir: string, memory: ChapterMemory = new Map()): Promise<CompiledBook> {
  const { docs, outline, root } = await readOutline(dir);
  const prefix = relative(root, docs).split(sep).join('/');
  const name = (path: string): string => (prefix ? `${prefix}/${path}` : path);
  const roles = rolesOf(outline.settings);
  const compile = (path: string, info: Parameters<typeof compileChapter>[2]): CompiledChapter => {
    const source = readFileSync(join(docs, path), 'utf8');
    const input = JSON.stringify([info, roles]) + source;
    if (memory.get(path)?.input !== input)
      memory.set(path, { input, compiled: compileChapter(source, name(path), { ...info, roles }) });
    return memory.get(path)!.compiled;
  };
  const chapters: CompiledChapter[] = [];
  for (const part of outline.parts)
    for (const chapter of part.chapters)
      for (const { file, slug, title } of [chapter, ...chapter.pages])
        if (file) chapters.push(compile(file, { slug, chapter: chapter.slug, ...(title ? { title } : {}) }));
  const pages: CompiledChapter[] = [];
  for (const path of outline.pages) pages.push(compile(path, {}));
  const findings = [...outline.findings, ...[...chapters, ...pages].flatMap(chapter => chapter.findings)];
  const manifest = toManifest(outline, chapters);
  return { manifest, outline, chapters, pages, findings: [...findings, ...crossFindings(chapters, pages)] };
}

/** The outline alone: parts and chapters, with those not written yet. */
export async function readOutline(dir: string): Promise<{ outline: Outline; docs: string; root: string }> {
  const inside = join(dir, 'content', 'docs');
  const docs = existsSync(inside) ? inside : dir;
  const files = await chapterFiles(docs);
  const yaml = [join(dir, 'content', 'book.yaml'), join(dir, 'book.yaml')].find(path => existsSync(path));
  if (!yaml) return { outline: outlineFromFiles(files), docs, root: dir };
  const name = relative(dir, yaml).split(sep).join('/');
  return { outline: outlineFromYaml(await readFile(yaml, 'utf8'), name, files), docs, root: dir };
}

/** Paths with `/`, sorted; names that begin with `_` or `.` are left out, as the site leaves them out. */
async function chapterFiles(docs: string): Promise<string[]> {
  try {
    const entries = await readdir(docs, { recursive: true });
    return entries
      .map(path => path.split(sep).join('/'))
      .filter(path => /\.mdx?$/.test(path) && !/(^|\/)[_.]/.test(path))
      .sort();
  } catch (cause) {
    throw new KfsError('book-invalid', `there is no book in ${docs}`, {
      cause,
      next: 'name a directory that contains content/docs: --book DIR',
    });
  }
}

function toManifest(outline: Outline, compiled: CompiledChapter[]): Manifest {
  const steps = compiled.flatMap(one => one.steps);
  const pages = new Map(compiled.map(({ page }) => [page.slug, page]));
  const digest = createHash('sha256').update(JSON.stringify(steps.map(step => [step.id, step.digest])));
  const contents = {
    parts: outline.parts.map(part => ({
      slug: part.slug,
      title: part.title,
      chapters: part.chapters.filter(chapter => chapter.file).map(chapter => chapter.slug),
    })),
    chapters: outline.parts.flatMap(part =>
      part.chapters.flatMap(chapter => toChapter(chapter, part.slug, pages)),
    ),
    steps,
  };
  const troubles = compiled.flatMap(({ page, parsed }) => troublesOf(parsed.troubles, page.slug, page.title));
  const exercises = compiled.flatMap(({ parsed }) => parsed.exercises);
  const { hooks = {}, procedures, added, routes } = outline.settings;
  const equivalent = equivalentsIn(compiled);
  // An entry with an unknown step is left out, so that no command runs a part of it.
  const existing = <Ids extends string | string[]>(written: Partial<Record<string, Ids>>) =>
    Object.fromEntries(
      Object.entries(written).filter(([, ids]) =>
        [ids].flat().every(id => steps.some(step => step.id === id)),
      ),
    ) as Record<string, Ids>;
  return {
    format: 1,
    ...contents,
    hooks: existing(hooks),
    ...(procedures && { procedures: existing(procedures) }),
    ...(added && { added }),
    ...(Object.keys(equivalent).length > 0 && { equivalent }),
    ...(routes && { routes: routes.map(route => routeOf(route, contents)) }),
    ...(troubles.length > 0 && { troubles }),
    ...(exercises.length > 0 && { exercises }),
    health: healthTestsIn(compiled),
    digest: digest.digest('hex'),
  };
}

/** None while its first page is not written. */
function toChapter(
  { slug, number, pages: more }: OutlineChapter,
  part: string,
  compiled: ReadonlyMap<string, Page>,
): Chapter[] {
  const first = compiled.get(slug);
  if (!first) return [];
  const pages = [first, ...more.flatMap(page => compiled.get(page.slug) ?? [])];
  return [{ ...first, part, number, steps: pages.flatMap(page => page.steps), pages }];
}
