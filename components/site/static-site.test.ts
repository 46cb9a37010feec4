/** The published book: built for a sub-path, served by a plain file server, read with scripts on and off. */
import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { after, before, test } from 'node:test';
import { gzipSync } from 'node:zlib';
import AxeBuilder from '@axe-core/playwright';
import { type Browser, chromium, type Page } from '@playwright/test';
import { compileBook, readBook } from '../../runner/book/compile.ts';
import { chromiumPath } from '../../runner/publish/pdf/chromium-path.ts';
import { publishSite } from '../../runner/publish/publish-site.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { STANDARD_TERMS } from '../search/testing/standard-terms.ts';

const BASE = '/book/';
const CHROMIUM = chromiumPath();
const noBrowser = existsSync(CHROMIUM) ? false : `there is no Chromium at ${CHROMIUM}`;

const folder = mkdtempSync(join(tmpdir(), 'kfs-static-'));
const site = join(folder, 'site');
let server: Server;
let origin: string;
let browser: Browser | undefined;
/** Paths of all pages, with the base. */
let pages: string[] = [];

before(async () => {
  await publishSite({ book: CHECKOUT, base: BASE, site: `https://book.example${BASE}`, out: site });
  server = createServer(serveFile).listen(0, '127.0.0.1');
  await new Promise(listening => server.once('listening', listening));
  origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  pages = readdirSync(site, { recursive: true, encoding: 'utf8' })
    .filter(file => file.endsWith('index.html'))
    .map(file => BASE + file.replace(/index\.html$/, ''));
  if (!noBrowser) {
    const args = process.getuid?.() === 0 ? ['--no-sandbox'] : [];
    browser = await chromium.launch({ executablePath: CHROMIUM, args });
  }
});

after(async () => {
  await browser?.close();
  server.closeAllConnections();
  server.close();
  rmSync(folder, { recursive: true, force: true });
});

const TYPES: Record<string, string> = {
  '.html': 'text/html; charset=utf-8',
  '.css': 'text/css',
  '.js': 'text/javascript',
  '.svg': 'image/svg+xml',
  '.json': 'application/json',
  '.wasm': 'application/wasm',
};

/** Knows files and nothing else: no rewriting, no fallback but the host's own 404. */
function serveFile(request: { url?: string }, response: import('node:http').ServerResponse): void {
  const file = fileOf(new URL(request.url ?? '/', 'http://host').pathname);
  if (!file) {
    response.writeHead(404, { 'content-type': 'text/plain' }).end('not found');
    return;
  }
  response.writeHead(200, { 'content-type': TYPES[extname(file)] ?? 'application/octet-stream' });
  response.end(readFileSync(file));
}

function fileOf(pathname: string): string | undefined {
  if (!pathname.startsWith(BASE)) return undefined;
  const path = join(site, decodeURIComponent(pathname.slice(BASE.length)));
  const file = existsSync(path) && statSync(path).isDirectory() ? join(path, 'index.html') : path;
  return existsSync(file) ? file : undefined;
}

const decode = (text: string): string =>
  text.replaceAll('&amp;', '&').replaceAll('&#39;', "'").replaceAll('&quot;', '"');

test('every page of the book is there, under its chapter’s address', async () => {
  const manifest = await compileBook(CHECKOUT);
  const expected = ['', 'outline/', ...manifest.chapters.map(chapter => `${chapter.slug}/`)];
  for (const path of expected) assert.ok(pages.includes(BASE + path), `${path} is missing`);
});

test('all links, pictures, styles and scripts of all pages resolve under the sub-path, anchors too', () => {
  const broken: string[] = [];
  const html = (path: string): string => readFileSync(fileOf(path) as string, 'utf8');
  for (const page of pages) {
    for (const [, target = ''] of html(page).matchAll(/\s(?:href|src)="([^"]*)"/g)) {
      const url = new URL(decode(target), `http://book.invalid${page}`);
      if (url.host !== 'book.invalid') continue;
      const file = fileOf(url.pathname);
      if (!file) broken.push(`${page}: ${target}`);
      else if (url.hash && !hasAnchor(readFileSync(file, 'utf8'), url.hash))
        broken.push(`${page}: ${target}`);
    }
  }
  assert.deepEqual(broken, []);
});

const hasAnchor = (html: string, hash: string): boolean =>
  html.includes(` id="${decodeURIComponent(hash.slice(1))}"`);

test('a reader can get the runner, and look up every command and field', () => {
  const html = (page: string) => readFileSync(join(site, page, 'index.html'), 'utf8');
  for (const page of ['', 'before/how-to-read'])
    assert.match(html(page), /href="\/book\/kubernetes-from-scratch\.tar\.gz"|git clone [^<]*https:/);
  for (const id of ['kfs-run', 'kfs-plan-init', 'field-machines-mac'])
    assert.ok(hasAnchor(html('appendices/reference'), `#${id}`), id);
});

test('the cover shows the version, a step with its recorded output, and a picture for shared links', () => {
  const html = readFileSync(join(site, 'index.html'), 'utf8');
  assert.match(html, /<span[^>]*>Kubernetes 1\.\d+\.\d+</);
  assert.match(html, /<samp[^>]*>kube-apiserver: OK/);
  assert.ok(fileOf(/property="og:image" content="https:\/\/book\.example([^"]*)"/.exec(html)?.[1] ?? ''));
});

test('with its address, the site has a sitemap and canonical links', () => {
  const page = `https://book.example${BASE}before/rules/`;
  assert.ok(readFileSync(join(site, 'sitemap-0.xml'), 'utf8').includes(`<loc>${page}</loc>`));
  assert.ok(
    readFileSync(join(site, 'before/rules/index.html'), 'utf8').includes(`rel="canonical" href="${page}"`),
  );
});

test('recorded output keeps its indentation', () =>
  assert.match(
    readFileSync(join(site, 'one-machine/etcd-data/index.html'), 'utf8'),
    /\{\n {2}(&quot;|")revision/,
  ));

test('previous and next lead through the whole book in its order', async () => {
  const manifest = await compileBook(CHECKOUT);
  const order = ['outline', ...manifest.chapters.flatMap(chapter => chapter.pages.map(page => page.slug))];
  for (const [index, slug] of order.entries()) {
    const html = readFileSync(join(site, slug, 'index.html'), 'utf8');
    const next = /<a href="([^"]*)" rel="next"/.exec(html)?.[1];
    assert.equal(next, order[index + 1] === undefined ? undefined : `${BASE}${order[index + 1]}/`, slug);
  }
});

/** Opens a page and fails on anything that is not found or logged as an error. */
async function open(
  path: string,
  options: Parameters<Browser['newPage']>[0] = {},
  waitUntil: 'networkidle' | 'load' = 'networkidle',
): Promise<Page> {
  const page = await (browser as Browser).newPage(options);
  page.on('response', response => {
    if (response.status() >= 400) assert.fail(`${response.status()} ${response.url()}`);
  });
  page.on('pageerror', error => assert.fail(`${path}: ${error}`));
  await page.goto(origin + path, { waitUntil });
  return page;
}

/** The shortcut works once the script has enabled the button. */
async function openSearch(page: Page): Promise<void> {
  await page.locator('[data-open-modal]:enabled').waitFor({ state: 'attached' });
  await page.keyboard.press('Control+k');
}

test('the search finds a command’s option and leads to it under the sub-path', {
  skip: noBrowser,
}, async () => {
  const page = await open(`${BASE}before/rules/`);
  await openSearch(page);
  await page.getByRole('dialog').getByRole('combobox').fill('status --chapters');
  const hit = page.getByRole('dialog').getByRole('option', { name: /: Step states/ });
  await hit.first().waitFor();
  await hit.first().click();
  await page.waitForURL(url => url.pathname === `${BASE}before/states/`);
  assert.match(await page.locator('main').innerText(), /status --chapters/);
  await page.close();
});

/** Where the hits of the open search lead, below the base. */
async function hitsFor(page: Page, query: string): Promise<string[]> {
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('combobox').fill('');
  await dialog.getByRole('status').filter({ hasText: /\S/ }).waitFor({ state: 'detached' });
  await dialog.getByRole('combobox').fill(query);
  await dialog.getByRole('status').filter({ hasText: /\S/ }).waitFor();
  const links = await dialog
    .getByRole('option')
    .evaluateAll(all => all.map(each => each.getAttribute('href')));
  return links.map(link => link?.slice(BASE.length) ?? '');
}

test('the search answers a newcomer’s questions', { skip: noBrowser }, async () => {
  const page = await open(`${BASE}before/rules/`);
  await openSearch(page);
  const best = async (query: string) => (await hitsFor(page, query)).slice(0, 5);
  assert.equal((await best('what is a pod'))[0], 'appendices/glossary/#pod');
  assert.ok((await best('add a machine')).some(link => link?.startsWith('many-machines/scale-out/')));
  assert.match((await best('replace a machine'))[0] ?? '', /replace-a-machine/);
  assert.deepEqual(await best('dachshund'), []);
  assert.match((await best("BAD machine-n3 doesn't answer"))[0] ?? '', /^trouble\/#alerts-/);
  await page.close();
});

test('the search finds the page that teaches a standard term among its first three hits', {
  skip: noBrowser,
}, async () => {
  const page = await open(`${BASE}before/rules/`);
  await openSearch(page);
  const missed: string[] = [];
  for (const [term, slug] of Object.entries(STANDARD_TERMS)) {
    const hits = (await hitsFor(page, term)).slice(0, 3);
    if (!hits.some(hit => hit.startsWith(`${slug}/`))) missed.push(`${term}: ${hits.join(' ')}`);
  }
  assert.deepEqual(missed, []);
  await page.close();
});

test('a page fetches at most 50 KB of compressed script', { skip: noBrowser }, async () => {
  const page = await (browser as Browser).newPage();
  let bytes = 0;
  page.on('response', async response => {
    if (/\.js$/.test(response.url()))
      bytes += gzipSync(readFileSync(fileOf(new URL(response.url()).pathname) as string)).length;
  });
  await page.goto(`${origin}${BASE}before/how-to-read/`, { waitUntil: 'networkidle' });
  await page.close();
  assert.ok(bytes > 0 && bytes <= 50 * 1024, `${bytes} bytes`);
});

test('a term shows its definition on focus, and Escape puts it away', { skip: noBrowser }, async () => {
  const page = await open(`${BASE}before/how-to-read/`);
  const definition = page.locator('.term .definition').first();
  assert.equal(await definition.isVisible(), false);
  await page.locator('.term a').first().focus();
  await definition.waitFor({ state: 'visible' });
  await page.keyboard.press('Escape');
  await definition.waitFor({ state: 'hidden' });
  await page.close();
});

test('with scripts off everything reads, and nothing is shown that does nothing', {
  skip: noBrowser,
}, async () => {
  const manifest = await compileBook(CHECKOUT);
  const page = await open(`${BASE}before/how-to-read/`, { javaScriptEnabled: false });
  for (const step of manifest.steps.filter(step => step.chapter === 'before/how-to-read')) {
    const shown = page.locator(`[data-step="${step.id}"] pre`).first();
    assert.equal((await shown.innerText()).trimEnd(), step.text.trimEnd());
  }
  await page.locator('.kfs-check summary').first().click();
  assert.ok(await page.locator('.kfs-check pre').first().isVisible());
  await page.locator('.term a').first().focus();
  await page.locator('.term .definition').first().waitFor({ state: 'visible' });
  const dead = page.locator(
    'main :is(button, input, select):visible, header :is(button, input, select):visible',
  );
  assert.equal(await dead.count(), 0);
  assert.match(await page.locator('.reading-only').innerText(), /npm start/);
  await page.close();
});

/** With the book's machine beside it, a processor has little time for fifty pages. */
const WHOLE_BOOK = { skip: noBrowser, timeout: 30 * 60_000 };

const PHONE = { width: 360, height: 740 };

test('on a phone no page is wider than the screen', WHOLE_BOOK, async () => {
  const wider: string[] = [];
  for (const path of pages) {
    const page = await open(path, { viewport: PHONE }, 'load');
    const wide = await page.evaluate(async () => {
      await document.fonts.ready;
      return document.documentElement.scrollWidth;
    });
    if (wide > PHONE.width) wider.push(`${path} is ${wide} wide`);
    await page.close();
  }
  assert.deepEqual(wider, []);
});

test('on a desktop, every step shows its exact text, and no line is cut off', WHOLE_BOOK, async () => {
  const steps = (await readBook(CHECKOUT)).chapters.flatMap(page => page.steps);
  for (const [slug, own] of Map.groupBy(steps, step => step.page)) {
    const page = await open(`${BASE}${slug}/`, { viewport: { width: 1440, height: 900 } }, 'load');
    const shown = await page.locator('kfs-step').evaluateAll(elements =>
      elements.map(element => {
        const lines = [...element.querySelector('pre')!.querySelectorAll('.ec-line')];
        const edge = element.getBoundingClientRect().right;
        return {
          text: lines.map(line => `${line.textContent.replace(/\n$/, '')}\n`).join(''),
          cut: lines.some(line => line.getBoundingClientRect().left + line.scrollWidth > edge + 1),
        };
      }),
    );
    assert.deepEqual(
      shown,
      own.map(({ text }) => ({ text, cut: false })),
    );
    await page.close();
  }
});

/** Pages on which the colored words of code are looked at too: they are the same everywhere, and half of all elements. */
const WITH_CODE = ['', 'outline/', 'before/how-to-read/'].map(path => BASE + path);

/** Every day the pages that have one of each kind of element between them; all of them with the slow proofs. */
test('axe finds nothing on a page, and all text has contrast enough in both themes', WHOLE_BOOK, async () => {
  const samples = pagesWithEachKind(new Map(pages.map(path => [path, kindsOf(path)])));
  for (const path of process.env.KFS_FULL ? pages : new Set([...WITH_CODE, ...samples])) {
    const code = WITH_CODE.includes(path);
    const page = await open(path, { colorScheme: 'light' }, 'load');
    assert.deepEqual(await problemsOf(page, code), [], path);
    await page.evaluate(() => {
      document.documentElement.dataset.theme = 'dark';
    });
    assert.deepEqual(await problemsOf(page, code, ['color-contrast']), [], `${path}, dark`);
    await page.close();
  }
});

/** What gives an element its colors: its name with its classes. */
function kindsOf(path: string): Set<string> {
  const html = readFileSync(fileOf(path)!, 'utf8');
  const elements = html.matchAll(/<([a-z][a-z0-9-]*)(?:\s(?:[^>]*?\s)?class="([^"]*)")?/g);
  return new Set([...elements].map(([, name, classes = '']) => `${name} ${classes}`));
}

/** A few pages on which every kind is, the one with the most kinds first. */
function pagesWithEachKind(kinds: Map<string, Set<string>>): string[] {
  const left = new Set([...kinds.values()].flatMap(each => [...each]));
  const news = (path: string) => [...kinds.get(path)!].filter(kind => left.has(kind)).length;
  const chosen: string[] = [];
  while (left.size > 0) {
    const path = [...kinds.keys()].reduce((best, other) => (news(other) > news(best) ? other : best));
    for (const kind of kinds.get(path)!) left.delete(kind);
    chosen.push(path);
  }
  return chosen;
}

/** What axe finds, in the words of code too or not, by all rules or by some. */
async function problemsOf(page: Page, code: boolean, rules?: string[]): Promise<string[]> {
  const builder = new AxeBuilder({ page });
  if (!code) builder.exclude('.ec-line');
  if (rules) builder.withRules(rules);
  // No page has frames, so the results need no second page in which they are put together.
  const { violations } = await builder.setLegacyMode().analyze();
  const examples = (nodes: { html: string }[]) => nodes.slice(0, 3).map(({ html }) => html);
  return violations.map(({ id, nodes }) => `${id}: ${examples(nodes).join(' | ')}`);
}
