/** The search dialog. Its field is part of the page, so it takes the keyboard before the index has loaded. */
import { h, setText, show } from '../browser/dom.ts';
import { revealWords } from '../prose/reveal.ts';
import { type Found, find, type Hit, type Pagefind, RANKING } from './find.ts';
import { loadTroubles } from './load-troubles.ts';

const AT_ONCE = 8;
const TYPING_MS = 150;
/** After an update, a runner builds the index last, and responds when it's there. */
const PATIENCE_MS = 500;
const WAITING = 'The search index isn’t ready yet. The results will appear here when it is.';
const NO_TROUBLES = 'The list of error messages didn’t load, so these results lack it. Type to try again.';
const BASE = import.meta.env.BASE_URL.replace(/\/*$/, '/');

class SiteSearch extends HTMLElement {
  #dialog = this.querySelector('dialog')!;
  #input = this.querySelector('input')!;
  #list = this.querySelector<HTMLElement>('[role="listbox"]')!;
  #status = this.querySelector<HTMLElement>('[role="status"]')!;
  #more = this.querySelector<HTMLElement>('[data-more]')!;
  #pagefind: Promise<Pagefind> | undefined;
  #left: Found['hits'] = [];
  #searching = Promise.resolve();
  #turn = 0;

  connectedCallback(): void {
    const opener = this.querySelector<HTMLButtonElement>('[data-open-modal]')!;
    opener.disabled = false;
    if (/Mac|iPhone|iPad/.test(navigator.platform)) opener.ariaKeyShortcuts = 'Meta+K';
    opener.addEventListener('click', () => this.#open());
    addEventListener('keydown', event => {
      if (event.key !== 'k' || !(event.ctrlKey || event.metaKey)) return;
      event.preventDefault();
      if (this.#dialog.open) this.#dialog.close();
      else this.#open();
    });
    this.#dialog.addEventListener('click', ({ target }) => {
      const marks = (target as Element).closest('a')?.querySelectorAll('mark');
      if (marks) revealWords([...marks].flatMap(mark => mark.textContent.match(/[\p{L}\p{N}]+/gu) ?? []));
      if (target === this.#dialog || (target as Element).closest('a, [data-close-modal]'))
        this.#dialog.close();
    });
    this.#input.addEventListener('input', () => {
      this.#searching = this.#search();
    });
    this.#input.addEventListener('keydown', event => void this.#press(event));
    this.#more.addEventListener('click', () => {
      this.#input.focus();
      void this.#showMore(this.#turn);
    });
  }

  #open(): void {
    this.#dialog.showModal();
    this.#input.focus();
    this.#input.select();
    // A search tells the reader if this fails.
    this.#load().catch(() => {});
  }

  #load(): Promise<Pagefind> {
    this.#pagefind ??= import(/* @vite-ignore */ `${BASE}pagefind/pagefind.js`).then(
      async (pagefind: Pagefind) => {
        await pagefind.options({ baseUrl: BASE, ranking: RANKING, excerptLength: 20 });
        return pagefind;
      },
    );
    return this.#pagefind;
  }

  async #search(): Promise<void> {
    const turn = ++this.#turn;
    await new Promise(done => setTimeout(done, TYPING_MS));
    if (turn !== this.#turn) return;
    const query = this.#input.value.trim();
    const slow = setTimeout(
      () => turn === this.#turn && setText(this.#status, query && WAITING),
      PATIENCE_MS,
    );
    try {
      const loading = Promise.all([this.#load(), loadTroubles(BASE)]);
      const [pagefind, troubles] = await loading.finally(() => clearTimeout(slow));
      const found = await find(pagefind, troubles ?? [], BASE, query);
      if (turn !== this.#turn) return;
      this.#left = [...found.hits];
      await this.#showMore(turn, true);
      if (turn === this.#turn)
        setText(this.#status, query && (troubles ? summary(found, query) : NO_TROUBLES));
    } catch {
      setText(this.#status, 'The search index didn’t load. Reload the page, and try again.');
    }
  }

  async #showMore(turn: number, anew = false): Promise<void> {
    const hits = await Promise.all(this.#left.splice(0, AT_ONCE).map(load => load()));
    if (turn !== this.#turn) return;
    if (anew) this.#list.replaceChildren();
    const first = this.#list.children.length;
    this.#list.append(...hits.map((hit, index) => option(hit, `search-hit-${first + index}`)));
    show(this.#list, this.#list.children.length > 0);
    show(this.#more, this.#left.length > 0);
    this.#input.ariaExpanded = String(!this.#list.hidden);
    this.#choose(first);
  }

  async #press(event: KeyboardEvent): Promise<void> {
    if (!['ArrowDown', 'ArrowUp', 'Enter', 'Escape'].includes(event.key) || event.isComposing) return;
    event.preventDefault();
    if (event.key === 'Escape') return this.#dialog.close();
    // The key is meant for the results of what has been typed, even if they aren't there yet.
    await this.#searching;
    const options = [...this.#list.children] as HTMLElement[];
    const at = options.findIndex(each => each.ariaSelected === 'true');
    if (event.key === 'Enter') options[at]?.click();
    else if (event.key === 'ArrowUp') this.#choose(Math.max(0, at - 1));
    else if (at + 1 < options.length) this.#choose(at + 1);
    else if (this.#left.length > 0) await this.#showMore(this.#turn);
  }

  #choose(index: number): void {
    const chosen = this.#list.children[index];
    for (const each of this.#list.children) each.ariaSelected = String(each === chosen);
    if (chosen) this.#input.setAttribute('aria-activedescendant', chosen.id);
    else this.#input.removeAttribute('aria-activedescendant');
    chosen?.scrollIntoView({ block: 'nearest' });
  }
}

function summary({ unknown, dropped, hits }: Found, query: string): string {
  if (dropped.length > 0 && hits.length > 0)
    return `No page has all these words. These results are without ${[...unknown, ...dropped].map(word => `“${word}”`).join(', ')}.`;
  if (unknown.length > 0) {
    const rest = hits.length > 0 ? ' These results are for the other words.' : '';
    return `The book doesn’t contain ${unknown.map(word => `“${word}”`).join(' or ')}.${rest}`;
  }
  return `${hits.length || 'No'} ${hits.length === 1 ? 'result' : 'results'} for ${query}`;
}

function option({ url, title, section, excerpt }: Hit, id: string): HTMLElement {
  const pieces = [...new DOMParser().parseFromString(excerpt, 'text/html').body.childNodes].map(node =>
    node.nodeName === 'MARK' ? h('mark', {}, node.textContent ?? '') : (node.textContent ?? ''),
  );
  return h(
    'a',
    { id, href: url, role: 'option', tabindex: -1 },
    h('strong', {}, title, section !== undefined && h('span', {}, ` › ${section}`)),
    h('span', {}, ...pieces),
  );
}

customElements.define('site-search', SiteSearch);
