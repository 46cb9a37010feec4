/**
 * The whole book as one PDF. Chromium lays out the page that `components/print` makes, and prints it twice, because the
 * contents, the cross-references, and the index can name the sheets only when they are known.
 */
import { mkdir, mkdtempDisposable, writeFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { KfsError } from '../../../base/errors.ts';
import { replaceFile } from '../../../base/replace-file.ts';
import { serveSite } from '../../server/static.ts';
import { buildSite } from '../build-site.ts';
import { ensurePrinter, openChromium } from './chromium.ts';
import { countPages, sheetsOf } from './pdfinfo.ts';
import { targetFile } from './target.ts';

const ATTEMPTS = 3;

export interface PrintOptions {
  book: string;
  /** `a4` or `letter`, as CSS names them. */
  paper: string;
  /** The file to write, replaced in one move when the book is printed; default: by the book's title. */
  file?: string | undefined;
  /** In place of `repository` in book.yaml. */
  repository?: string | undefined;
  /** Ends the work; the file that was there stays. */
  signal: AbortSignal;
  /** Called with what is being done. */
  say: (text: string) => void;
}

/** Returns the file and how many pages it has. */
export async function printBook(options: PrintOptions): Promise<{ out: string; pages: number }> {
  const { book, paper, repository, signal, say } = options;
  const out = await targetFile(book, options.file);
  await ensurePrinter(say);
  await using temporary = await mkdtempDisposable(join(tmpdir(), 'kfs-pdf-'));
  const folder = temporary.path;
  const site = join(folder, 'site');
  say('building the pages');
  await buildSite({ book, base: '/', repository, out: site, print: true, signal });
  const draft = join(folder, 'draft.pdf');
  await mkdir(dirname(out), { recursive: true });
  await using server = await serve(site);
  await using browser = await openChromium(signal);
  say('laying out the book');
  const page = await openBook(browser, server, paper);
  await writeFile(draft, await page.pdf({ preferCSSPageSize: true }));
  const pdf = await printNumbered(page, draft, say);
  const pages = await countPages(draft);
  replaceFile(out, pdf);
  return { out, pages };
}

/** Numbers the places as `draft` has them, and prints. If that has moved any of them, it does so once more. */
async function printNumbered(page: Page, draft: string, say: PrintOptions['say']): Promise<Buffer> {
  const options = { preferCSSPageSize: true, printBackground: true, outline: true, tagged: true };
  for (let attempt = 1; attempt <= ATTEMPTS; attempt++) {
    const sheets = await sheetsOf(draft);
    await page.evaluate(`numberPlaces(${JSON.stringify(sheets)})`);
    say(attempt === 1 ? 'printing it, with page numbers' : 'printing it again, because pages have moved');
    const pdf = await page.pdf(options);
    await writeFile(draft, pdf);
    const printed = Object.entries(await sheetsOf(draft));
    if (printed.every(([id, sheet]) => (sheets[id] ?? sheet) === sheet)) return pdf;
  }
  throw new KfsError('book-invalid', 'the page numbers of the PDF change with each printing', {
    next: 'Try the other size with --paper.',
  });
}

async function serve(site: string): Promise<Server> {
  const server = createServer(serveSite(site));
  await new Promise<void>(done => server.listen(0, '127.0.0.1', done));
  return server;
}

/** The page with the whole book, when all of it is there. */
async function openBook(browser: Browser, server: Server, paper: string): Promise<Page> {
  const page = await browser.newPage();
  page.setDefaultTimeout(0); // a long book on a busy computer takes minutes, and Ctrl-C ends the wait
  const failed = new Promise<never>((_, fail) => page.once('pageerror', fail));
  failed.catch(() => {}); // it may fail before anybody waits for it
  await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/print/`);
  const whole = page.waitForSelector('html[data-assembled]', { state: 'attached' });
  await Promise.race([whole, failed]);
  await page.addStyleTag({ content: `@page { size: ${paper}; }` });
  return page;
}
