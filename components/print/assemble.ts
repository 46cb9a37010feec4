/** Runs in the browser that prints the book: fills `Book.astro` with the built pages, and makes their links lead inside. */
import { fillIndex, numberIndex } from './book-index.ts';
import { markLines } from './code-lines.ts';
import { markReferences, numberReferences } from './references.ts';
import { takeStyles } from './styles.ts';

const base = document.body.dataset.base?.replace(/\/*$/, '/') ?? '/';
const sections = [...document.querySelectorAll<HTMLElement>('.print-page')];
const known = new Set(sections.map(({ id }) => id));

await fillTitle();
for (const section of sections) await fillPage(section);
for (const link of document.querySelectorAll<HTMLAnchorElement>('.print-page a[href^="#"]')) findTarget(link);
markReferences();
fillIndex();
await Promise.allSettled([...document.images].map(image => image.decode()));
await document.fonts.ready;
Object.assign(window, { numberPlaces });
document.documentElement.dataset.assembled = '';

/** The cover of the start page, when the book has one; its own title otherwise. */
async function fillTitle(): Promise<void> {
  const { page } = await fetchPage('');
  const cover = page.querySelector('.cover');
  if (!cover) return;
  // The PDF has the title in its properties; in its outline the lines of the cover would run together.
  cover.querySelector('h1')?.setAttribute('role', 'presentation');
  document.querySelector('.print-title')?.replaceChildren(cover);
}

async function fillPage(section: HTMLElement): Promise<void> {
  const { page, url } = await fetchPage(`${section.id}/`);
  section.append(...page.querySelectorAll('main .opener, main .sl-markdown-content'));
  for (const extra of section.querySelectorAll(
    '.definition, .reading-only, .sl-anchor-link, .copy, .routes details',
  ))
    extra.remove();
  for (const details of section.querySelectorAll('details')) details.open = true;
  for (const image of section.querySelectorAll('img')) {
    image.src = new URL(image.getAttribute('src') ?? '', url).href;
    image.loading = 'eager';
  }
  // On the screen a step's line stands above it by its style alone, which does not break over pages.
  for (const line of section.querySelectorAll('kfs-step > .kfs-meta')) line.parentElement?.prepend(line);
  markLines(section);
  setLevels(section);
  for (const link of section.querySelectorAll('a')) leadInside(link, url);
  for (const target of section.querySelectorAll('[id]:not(svg *)')) target.id = `${section.id}/${target.id}`;
}

/** The PDF's outline follows the levels of headings: a part's are 1, a chapter's 2, those of its later pages 3. */
function setLevels(section: HTMLElement): void {
  const below = Number(section.dataset.level) - 1;
  for (const heading of section.querySelectorAll('h1, h2, h3, h4'))
    heading.ariaLevel = String(Number(heading.tagName.slice(1)) + below);
}

function leadInside(link: HTMLAnchorElement, url: string): void {
  const to = new URL(link.getAttribute('href') ?? '', url);
  if (to.origin !== location.origin) return;
  const slug = to.pathname.slice(base.length).replace(/\/$/, '');
  if (known.has(slug)) link.setAttribute('href', `#${slug}${to.hash.replace('#', '/')}`);
  else if (slug === 'outline') link.setAttribute('href', '#contents');
  else link.removeAttribute('href');
}

/** A heading may have moved to another page of its chapter: the page that it was on is near enough. */
function findTarget(link: HTMLAnchorElement): void {
  const id = decodeURIComponent(link.hash.slice(1));
  if (document.getElementById(id)) return;
  const page = id.slice(0, id.lastIndexOf('/'));
  link.setAttribute('href', `#${page}`);
}

/** For the program that prints, which knows the sheets after the first time. */
function numberPlaces(sheets: Record<string, number>): void {
  for (const number of document.querySelectorAll<HTMLElement>('.print-contents .sheet'))
    number.textContent = String(sheets[number.dataset.of ?? ''] ?? '');
  numberReferences(sheets);
  numberIndex(sheets);
}

async function fetchPage(path: string): Promise<{ page: Document; url: string }> {
  const url = new URL(base + path, location.origin).href;
  const answer = await fetch(url);
  if (!answer.ok) throw new Error(`${path || 'the start page'}: ${answer.status}`);
  const page = new DOMParser().parseFromString(await answer.text(), 'text/html');
  await takeStyles(page);
  return { page, url };
}
