/** The filter on the page Troubleshooting. It shows the rows that quote a pasted message, or else those with all its words. */
import { matchTroubles } from '../../runner/book/match-troubles.ts';
import { h, setText } from '../browser/dom.ts';
import { keptForBack } from '../browser/kept-for-back.ts';
import { loadTroubles } from './load-troubles.ts';

const BASE = import.meta.env.BASE_URL.replace(/\/*$/, '/');
const RETRY_MS = 3000;

class TroubleFilter extends HTMLElement {
  #input = this.querySelector('input')!;
  #status = this.querySelector('[role="status"]')!;
  #best = this.querySelector<HTMLElement>('[data-best]')!;
  #rows = [...this.querySelectorAll<HTMLElement>('.troubles > div')];
  #retry: ReturnType<typeof setTimeout> | undefined;

  connectedCallback(): void {
    this.#input.addEventListener('input', () => void this.#filter());
    this.#input.value = keptForBack('filter', () => this.#input.value) ?? this.#input.value;
    if (this.#input.value) void this.#filter();
    // A link to a row must find it.
    addEventListener('hashchange', () => {
      if (this.#input.value === '') return;
      this.#input.value = '';
      void this.#filter().then(() => document.querySelector(':target')?.scrollIntoView());
    });
  }

  async #filter(): Promise<void> {
    const troubles = this.#input.value.trim() === '' ? [] : await loadTroubles(BASE);
    const query = this.#input.value.trim();
    clearTimeout(this.#retry);
    if (!troubles && query) this.#retry = setTimeout(() => void this.#filter(), RETRY_MS);

    const best = matchTroubles(troubles ?? [], query).flatMap(({ id, page, title }) => {
      const row = this.#rows.find(each => each.id === id)?.cloneNode(true) as HTMLElement | undefined;
      const source = h('dd', {}, 'From ', h('a', { href: `${BASE}${page}/` }, title));
      return row ? h('div', {}, ...row.children, source) : [];
    });
    this.#best.replaceChildren(...best);
    this.#best.hidden = best.length === 0;

    const words = query.toLowerCase().split(/\s+/);
    for (const row of this.#rows) {
      const text = row.textContent.toLowerCase();
      row.hidden = best.length > 0 || !words.every(word => text.includes(word));
    }
    for (const group of this.querySelectorAll<HTMLElement>('section, details')) {
      const count = group.querySelectorAll('.troubles > div:not([hidden])').length;
      group.hidden = count === 0;
      if (!(group instanceof HTMLDetailsElement)) continue;
      group.open = query !== '' || group.querySelector(':target') !== null;
      setText(group.querySelector('.count')!, String(count));
    }
    const withWords = this.#rows.filter(row => !row.hidden).length;
    const found = troubles
      ? summary(best.length, withWords)
      : 'The list of messages didn’t load. Trying again…';
    setText(this.#status, query && found);
  }
}

function summary(quoting: number, withWords: number): string {
  if (quoting > 0) return quoting === 1 ? '1 entry matches.' : `${quoting} entries match, the best first.`;
  if (withWords === 0) return 'No entry matches. Try fewer words, or search the whole book.';
  return `${withWords === 1 ? '1 entry contains' : `${withWords} entries contain`} these words. For the cause of an error, paste its whole message.`;
}

customElements.define('trouble-filter', TroubleFilter);
