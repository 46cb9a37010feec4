/**
 * The build that `kfs start` runs. As soon as the bundle is there, it renders any page that the runner asks for, and writes
 * the whole site in between. Then it stays, and takes edits. `runner/publish/start-renderer.ts` is the other end.
 */
import { globSync } from 'node:fs';
import { cp, mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { AstroIntegration, AstroPrerenderer, PathWithRoute } from 'astro';
import { getEachMessage, sendMessage } from 'execa';
import { type ChapterMemory, type CompiledBook, readValidBook } from '../../runner/book/compile.ts';
import type { GlossaryTerm } from '../../runner/book/glossary.ts';
import type { ParsedChapter } from '../../runner/book/parse.ts';
import type { Answer, Question } from '../../runner/publish/start-renderer.ts';
import type { RenderedPage } from '../../runner/server/renderer.ts';
import type { SiteSettings } from '../site/settings.ts';
import type { DeferredPages } from './deferred-pages.ts';
import { writeManifest } from './integration.ts';
import { writeIndex } from './search-index.ts';

export interface ResidentOptions {
  site: SiteSettings;
  book: CompiledBook;
  memory: ChapterMemory;
  deferred: DeferredPages;
  glossary: GlossaryTerm[];
  /** Takes the new text. False if it changes something that Astro's configuration depends on. */
  take(book: CompiledBook): boolean;
}

/** Once there is an author, the other pages wait this long after each request: the browser needs the processor, and the next edit may follow. */
const PAUSE_MS = 2000;
const IMAGES = '_astro/*.{avif,gif,jpeg,jpg,png,svg,tiff,webp}';

/** Must be the last integration, because its last hook never returns. */
export function resident(options: ResidentOptions): AstroIntegration {
  const built = Promise.withResolvers<void>();
  // A runner that is killed takes its renderer along.
  process.on('disconnect', () => process.exit());
  return {
    name: 'resident',
    hooks: {
      'astro:build:start': ({ setPrerenderer }) =>
        setPrerenderer(astro => new Resident(options, astro, built.promise)),
      'astro:build:done': () => new Promise(() => built.resolve()),
    },
  };
}

class Resident implements AstroPrerenderer {
  readonly name = 'resident';
  readonly #options: ResidentOptions;
  readonly #astro: AstroPrerenderer;
  readonly #built: Promise<void>;
  #book: CompiledBook;
  /** The book of which the folder has the pages, once Astro has finished. */
  #written: CompiledBook | undefined;
  #problem: unknown;
  #routes = new Map<string, PathWithRoute>();
  /** Of this version of the book. */
  #pages = new Map<string, RenderedPage>();
  #pausedUntil = 0;
  #last: Promise<unknown> = Promise.resolve();

  constructor(options: ResidentOptions, astro: AstroPrerenderer, built: Promise<void>) {
    this.#options = options;
    this.#astro = astro;
    this.#built = built;
    this.#book = this.#written = options.book;
  }

  async getStaticPaths(): Promise<PathWithRoute[]> {
    await this.#astro.setup?.();
    const paths = await this.#astro.getStaticPaths();
    // Of two routes with one path, Astro takes the first.
    this.#routes = new Map(paths.toReversed().map(path => [bare(path.pathname), path]));
    const { out, assets } = this.#options.site;
    // The runner gets a copy, because Astro still adds and removes files, and keeps its bundle among them.
    await cp(out, assets!, { recursive: true, filter: file => !file.startsWith(`${out}/.`) });
    void this.#listen();
    return paths;
  }

  /** Astro's own pass over the pages. A page that fails must not end the process, because an edit can fix it. */
  async render(request: Request): Promise<Response> {
    await this.#pause();
    try {
      return new Response((await this.#page(decodeURI(new URL(request.url).pathname)))?.body);
    } catch (error) {
      this.#problem ??= error;
      return new Response(null);
    }
  }

  async #listen(): Promise<void> {
    const questions = getEachMessage() as AsyncIterable<Question>;
    await sendMessage('ready');
    for await (const question of questions)
      void this.#answer(question)
        .then(
          (value): Answer => ({ id: question.id, value }),
          (error: Error): Answer => ({ id: question.id, problem: error.message }),
        )
        .then(answer => sendMessage(answer));
  }

  async #answer(question: Question): Promise<unknown> {
    if (question.type === 'write') return this.#write();
    try {
      if (question.type === 'page') return await this.#page(question.path);
      return await this.#inTurn(() => this.#update(question.edited));
    } finally {
      if (this.#book !== this.#options.book) this.#pausedUntil = performance.now() + PAUSE_MS;
    }
  }

  /** No page is rendered from two versions of the book. */
  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#last.then(work);
    this.#last = result.catch(() => {});
    return result;
  }

  async #update(edited: string[]): Promise<boolean> {
    const { site, memory, deferred, take } = this.#options;
    // Astro optimizes images only once. Afterwards, it would link to a service that a static site doesn't have.
    if (globSync(IMAGES, { cwd: site.assets }).length > 0) return false;
    const book = await readValidBook(site.book, memory);
    if (!deferred.fits(book, edited) || !take(book)) return false;
    deferred.take(book);
    this.#book = book;
    this.#pages.clear();
    return true;
  }

  async #page(path: string): Promise<RenderedPage | undefined> {
    const found = this.#routes.get(bare(path));
    if (!found) return undefined;
    const { site, deferred } = this.#options;
    const slug = bare(found.pathname);
    const isPage = found.route.type === 'page';
    return this.#inTurn(async () => {
      if (this.#pages.has(slug)) return this.#pages.get(slug);
      const { chapters, pages } = this.#book;
      const source = [...chapters, ...pages].find(({ page }) => page.slug === slug)?.parsed;
      try {
        if (source) await deferred.compile(join(site.book, source.file));
        const url = new URL(`/${slug}${isPage && slug ? '/' : ''}`, 'http://localhost');
        const result = await this.#astro.render(new Request(url), { routeData: found.route });
        const response = result instanceof Response ? result : result.response;
        const type = isPage ? 'text/html; charset=utf-8' : response.headers.get('content-type')!;
        this.#pages.set(slug, { type, body: await response.text() });
        return this.#pages.get(slug);
      } catch (error) {
        throw new Error(placed((error as Error).message, source, `/${slug}`));
      }
    });
  }

  /** Brings the folder up to date. An edit in the meantime starts it over. */
  async #write(): Promise<void> {
    await this.#built;
    while (this.#written !== this.#book) {
      const book = this.#book;
      this.#problem = undefined;
      await this.#writeSite(book).catch(error => (this.#problem = error));
      this.#written = book;
    }
    if (this.#problem) throw this.#problem;
  }

  async #writeSite(book: CompiledBook): Promise<void> {
    const { site, glossary } = this.#options;
    for (const [path, { route }] of this.#routes) {
      await this.#pause();
      if (book !== this.#book) return;
      const name = path === '404' ? '404.html' : join(path, route.type === 'page' ? 'index.html' : '');
      const page = await this.#page(path);
      await mkdir(dirname(join(site.out, name)), { recursive: true });
      await writeFile(join(site.out, name), page!.body);
    }
    await writeManifest(site.out, book.manifest);
    await writeIndex(site.out, glossary);
  }

  async #pause(): Promise<void> {
    while (performance.now() < this.#pausedUntil) await sleep(100);
  }
}

const bare = (path: string): string => path.replace(/^\/|\/$/g, '');

/** Our plugins name their place. JavaScript only names what's missing, so we look for the line that uses it. */
function placed(message: string, page: ParsedChapter | undefined, path: string): string {
  if (!page) return `${path}: ${message}`;
  if (message.includes(page.file)) return message;
  const name = /^(\w+) is not defined|^Expected \w+ `(\w+)`/.exec(message)?.slice(1).join('');
  const use = name && new RegExp(`<${name}\\b|\\{[^}]*\\b${name}\\b`);
  const isProse = (line: number) =>
    !page.fences.some(({ place, endLine }) => line >= place.line && line <= endLine);
  const line = use ? page.lines.findIndex((text, at) => isProse(at + 1) && use.test(text)) + 1 : 0;
  return `${page.file}${line ? `:${line}` : ''}: ${message}`;
}
