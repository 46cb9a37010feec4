/**
 * The pages of this runner. They come from a whole site in the cache. While that is missing or outdated, a renderer makes
 * each page on request, and writes the whole site in between.
 */
import { randomUUID } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { relative } from 'node:path';
import { formatError } from '../../base/errors.ts';
import { slugOfFile } from '../book/slug.ts';
import type { RenderedPage, Renderer } from './renderer.ts';
import { keepSite, keptSite } from './site-cache.ts';
import { editedFiles, readSources, type SitePlaces, type Sources } from './site-sources.ts';
import { type Serve, type ServeOr, sendPage, servePages, serveSite } from './static.ts';

export interface LiveSiteOptions extends SitePlaces {
  /** Folder of the pages' files. */
  docs: string;
  /** Where whole sites are kept. */
  cache: string;
  startRenderer(signal: AbortSignal): Promise<Renderer>;
  /** Hears of an error in a page that nobody has just edited. */
  onProblem(error: unknown): void;
  /** How long the renderer stays after an edit. It takes a gigabyte, so it doesn't stay for somebody who only reads. */
  idleMs?: number;
}

interface Running {
  renderer: Renderer;
  assets: ServeOr;
  sources: Sources;
  /** Ends when the last whole site that was asked for is in the cache, or has failed. */
  written: Promise<void>;
}

const IDLE_MS = 30 * 60_000;
/** How many edited pages are tried before they're announced. `git pull` may change them all. */
const FEW = 5;

export class LiveSite {
  readonly #options: LiveSiteOptions;
  readonly #stop = new AbortController();
  /** What was last shown without an error. */
  #shown: Sources | undefined;
  #whole: ServeOr | undefined;
  #running: Running | undefined;
  /** The renderer, while it's ahead of the whole site. */
  #ahead: Running | undefined;
  /** The last good version of each page that is newer than the whole site. */
  #rendered = new Map<string, { page: RenderedPage; of: Sources }>();
  #showing: Promise<unknown> = Promise.resolve();
  #idle: NodeJS.Timeout | undefined;

  constructor(options: LiveSiteOptions) {
    this.#options = options;
  }

  /** The digest of what is shown. */
  get digest(): string | undefined {
    return this.#shown?.digest;
  }

  /**
   * Resolves, with the paths of the edited pages, when requests get the pages of these sources. After a rejection, they get
   * the last good ones. One call at a time. `building` is told when it will take a moment.
   */
  show(sources: Sources, building: () => void = () => {}): Promise<string[]> {
    const showing = this.#show(sources, building);
    this.#showing = showing.catch(() => {});
    return showing;
  }

  readonly serve: Serve = (request, response) => {
    const ahead = this.#ahead;
    if (!ahead) return this.#whole?.(request, response);
    // Scripts and styles don't wait for the renderer, which may be busy with another page.
    const render = () => void this.#serveRendered(ahead, request, response).catch(() => response.destroy());
    ahead.assets(request, response, render);
  };

  async close(): Promise<void> {
    this.#stop.abort();
    clearTimeout(this.#idle);
    await this.#showing;
    await this.#running?.renderer.close();
    await this.#running?.written;
  }

  async #serveRendered(ahead: Running, request: IncomingMessage, response: ServerResponse): Promise<void> {
    const fromWhole = (otherwise: () => void) =>
      this.#whole ? this.#whole(request, response, otherwise) : otherwise();
    const refuse = (status: number, body: string) =>
      sendPage(request, response, { type: 'text/plain; charset=utf-8', body: `${body}\n` }, status);
    const path = pathOf(request);
    try {
      const page = path && (await this.#page(ahead, path));
      if (page) return sendPage(request, response, page);
    } catch (error) {
      const good = this.#rendered.get(path!)?.page;
      return good ? sendPage(request, response, good) : fromWhole(() => refuse(500, formatError(error)));
    }
    // The search index and optimized images are written last.
    const later = () => (this.#whole ? this.#whole(request, response) : refuse(404, 'Not found'));
    fromWhole(() => void this.#written().then(later));
  }

  async #show(sources: Sources, building: () => void): Promise<string[]> {
    const { cache, docs } = this.#options;
    const isEdit = this.#shown !== undefined;
    const paths = editedFiles(this.#shown ?? sources, sources)
      .filter(file => file.startsWith(`${docs}/`) && /\.mdx?$/.test(file))
      .map(file => `/${slugOfFile(relative(docs, file))}/`.replace('//', '/'));
    clearTimeout(this.#idle);
    const kept = await keptSite(cache, sources.digest);
    if (kept) this.#takeWhole(servePages(kept), isEdit);
    else {
      const running = await this.#rendererFor(sources, building);
      for (const path of paths.slice(0, FEW)) await this.#page(running, path);
      running.written = running.written.then(() => this.#write(running, sources, isEdit));
    }
    this.#shown = sources;
    return paths;
  }

  async #rendererFor(sources: Sources, building: () => void): Promise<Running> {
    const old = this.#running;
    if (await old?.renderer.update(editedFiles(old.sources, sources)).catch(() => false)) {
      this.#ahead = Object.assign(old!, { sources });
      return this.#ahead;
    }
    building();
    const renderer = await this.#options.startRenderer(this.#stop.signal);
    const running = { renderer, sources, assets: serveSite(renderer.assets), written: Promise.resolve() };
    this.#running = this.#ahead = running;
    await old?.renderer.close();
    return running;
  }

  async #page({ renderer, sources }: Running, path: string): Promise<RenderedPage | undefined> {
    const known = this.#rendered.get(path);
    if (known?.of === sources) return known.page;
    const page = await renderer.page(path);
    if (page) this.#rendered.set(path, { page, of: sources });
    return page;
  }

  async #write(running: Running, sources: Sources, isEdit: boolean): Promise<void> {
    const isLatest = async () => {
      await this.#showing;
      return this.#ahead === running && running.sources === sources && !this.#stop.signal.aborted;
    };
    try {
      if (!(await isLatest())) return;
      const built = await running.renderer.write();
      if (!(await isLatest())) return;
      // If a file has changed meanwhile, we can't tell which version the build has read. No later start may take it.
      const isExact = readSources(this.#options).digest === sources.digest;
      const site = await keepSite(this.#options.cache, isExact ? sources.digest : randomUUID(), built);
      if (await isLatest()) this.#takeWhole(servePages(site), isEdit);
    } catch (error) {
      if (await isLatest()) this.#options.onProblem(error);
    }
  }

  /** Waits through further edits, too. */
  async #written(): Promise<void> {
    for (let awaited: unknown; this.#ahead && this.#ahead.written !== awaited; await this.#showing) {
      awaited = this.#ahead.written;
      await awaited;
    }
  }

  #takeWhole(whole: ServeOr, isEdit: boolean): void {
    this.#whole = whole;
    this.#ahead = undefined;
    this.#rendered.clear();
    const retire = () => {
      void this.#running?.renderer.close();
      this.#running = undefined;
    };
    this.#idle = setTimeout(retire, isEdit ? (this.#options.idleMs ?? IDLE_MS) : 0).unref();
  }
}

/** `/part/page/` for each way to write that address. Undefined for one that can't be decoded. */
function pathOf({ url = '/' }: IncomingMessage): string | undefined {
  try {
    return decodeURI(url.replace(/\?.*/, '')).replace(/(\/index\.html|\/)?$/, '/');
  } catch {
    return undefined;
  }
}
