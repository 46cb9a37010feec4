/** The filter on the page Troubleshooting. It shows the rows that quote a pasted message, or else those with all its words. */
import type { Trouble } from '../../runner/book/manifest.ts';
import { matchTroubles } from '../../runner/book/match-troubles.ts';
import { setText } from '../browser/dom.ts';

const BASE = import.meta.env.BASE_URL.replace(/\/*$/, '/');

class TroubleFilter extends HTMLElement {
  #input = this.querySelector('input')!;
  #status = this.querySelector('[role="status"]')!;
  #rows = [...this.querySelectorAll<HTMLElement>('.troubles > div')];
  #troubles: Promise<Trouble[]> | undefined;

  connectedCallback(): void {
    this.#input.addEventListener('input', () => void this.#filter());
    // A link to a row must find it.
    addEventListener('hashchange', () => {
      if (this.#input.value === '') return;
      this.#input.value = '';
      void this.#filter().then(() => document.querySelector(':target')?.scrollIntoView());
    });
  }

  async #filter(): Promise<void> {
    // Without the file, words still filter.
    this.#troubles ??= fetch(`${BASE}troubles.json`)
      .then(response => response.json())
      .catch(() => []);
    const troubles = await this.#troubles;
    const query = this.#input.value.trim();
    const quoting = matchTroubles(troubles, query).map(({ id }) => id);
    const words = query.toLowerCase().split(/\s+/);
    for (const row of this.#rows) {
      const text = row.textContent.toLowerCase();
      row.hidden = !quoting.includes(row.id) && !words.every(word => text.includes(word));
    }
    for (const group of this.querySelectorAll<HTMLElement>('section, details')) {
      const count = group.querySelectorAll('.troubles > div:not([hidden])').length;
      group.hidden = count === 0;
      if (!(group instanceof HTMLDetailsElement)) continue;
      group.open = query !== '' || group.querySelector(':target') !== null;
      setText(group.querySelector('.count')!, String(count));
    }
    const shown = this.#rows.filter(row => !row.hidden).length;
    const found =
      shown > 0
        ? `${shown} of ${this.#rows.length} entries`
        : 'No entry matches. Try fewer words, or search the whole book.';
    setText(this.#status, query && found);
  }
}

customElements.define('trouble-filter', TroubleFilter);
