/** The top of Progress: where to continue, a check of everything, and each chapter with its state and time left. */
import {
  type ChapterStanding,
  endWords,
  exerciseWords,
  type Standing,
  timeWords,
} from '../../runner/progress.ts';
import type { SeriesInfo } from '../../runner/protocol/messages.ts';
import { h, setText, show } from './dom.ts';
import { STATUS_WORDS } from './icons.ts';
import { ask } from './runner.ts';
import { endOf, hasBegun, hrefOf, standing, standingSentence } from './standing.ts';
import { store } from './store.ts';

interface Row {
  element: HTMLElement;
  words: HTMLElement;
  left: HTMLElement;
}

export class KfsOverview extends HTMLElement {
  #whole = h('p', { class: 'kfs-overview-whole', tabindex: -1 });
  #next = h('p', { class: 'kfs-count' });
  #exercises = h('p', { class: 'kfs-meta' });
  #continue = h('a', { class: 'kfs-button primary', hidden: true });
  #routes = h('a', { class: 'kfs-button', href: '/', hidden: true }, 'Choose another route');
  #check = h(
    'button',
    {
      type: 'button',
      class: 'kfs-button',
      title: 'Runs the checks of all finished steps. Checks change nothing.',
      onclick: () => store.book && void ask({ type: 'series.check', book: store.book.digest }),
    },
    'Check everything again',
  );
  #stop = h(
    'button',
    {
      type: 'button',
      class: 'kfs-button danger',
      hidden: true,
      onclick: () => store.series && void ask({ type: 'series.stop', id: store.series.id }),
    },
    'Stop after this step',
  );
  #series = h('p', { class: 'kfs-count', role: 'status' });
  #table = h('table', { class: 'kfs-chapters', 'aria-label': 'Chapters' });
  #rows = new Map<string, Row>();
  #undo: (() => void)[] = [];

  connectedCallback(): void {
    if (this.#undo.length > 0) return;
    const buttons = h('div', { class: 'kfs-buttons' }, this.#continue, this.#routes, this.#check, this.#stop);
    this.append(this.#whole, this.#next, this.#exercises, buttons, this.#series, this.#table);
    this.#undo = [
      store.on('book', () => this.#build()),
      store.on('cells', () => this.#render()),
      store.on('link', () => this.#render()),
      store.on('series', series => {
        setText(this.#series, series ? seriesWords(series) : '');
        this.#render();
      }),
    ];
    if (store.series) setText(this.#series, seriesWords(store.series));
    this.#build();
  }

  disconnectedCallback(): void {
    for (const undo of this.#undo.splice(0)) undo();
  }

  #build(): void {
    const chapters = standing()?.chapters ?? [];
    this.#rows.clear();
    const parts = (store.book?.parts ?? []).flatMap(part => {
      const rows = chapters.filter(({ slug }) => part.chapters.includes(slug)).map(each => this.#row(each));
      const head = h('tr', {}, h('th', { scope: 'rowgroup', colspan: 3 }, part.title));
      return rows.length > 0 ? [h('tbody', {}, head, ...rows)] : [];
    });
    const columns = ['Chapter', 'Steps', 'Time left'].map(name => h('th', { scope: 'col' }, name));
    this.#table.replaceChildren(h('thead', {}, h('tr', {}, ...columns)), ...parts);
    this.#render();
  }

  #row({ slug, number, title }: ChapterStanding): HTMLElement {
    const words = h('a', { href: `#steps=${slug}`, title: 'Show the steps of this chapter' });
    const left = h('td');
    const name = h(
      'span',
      {},
      h('kfs-ring' as 'span', { 'data-chapter': slug, 'aria-hidden': 'true' }),
      number !== '' && h('span', { class: 'number' }, `${number} `),
      h('a', { href: `/${slug}/` }, title),
    );
    const element = h('tr', {}, h('th', { scope: 'row' }, name), h('td', {}, words), left);
    this.#rows.set(slug, { element, words, left });
    return element;
  }

  #render(): void {
    const now = standing();
    this.hidden = !now;
    if (!now) return;
    setText(this.#whole, `${now.route ? `${now.route.title}: ` : ''}${standingSentence(now)}.`);
    setText(this.#next, nextWords(now));
    setText(this.#exercises, store.plan?.lab ? exerciseWords(store.cells()) : '');
    const end = endOf(now);
    this.#continue.href = now.next ? hrefOf(now.next) : end.href;
    const verb = hasBegun(now) ? 'Continue' : 'Begin';
    setText(this.#continue, now.next ? `${verb}: ${now.next.title}` : end.title);
    show(this.#continue, now.next !== null || store.plan !== null, this.#whole);
    show(this.#routes, now.route !== undefined);
    this.#check.disabled = store.link !== 'on' || !hasBegun(now);
    this.#stop.disabled = store.series?.state === 'stopping';
    show(this.#check, !store.series, this.#whole);
    show(this.#stop, store.series !== undefined, this.#whole);
    for (const { slug, state, words, leftMs } of now.chapters) {
      const row = this.#rows.get(slug);
      if (!row) continue;
      row.element.dataset.state = state;
      row.element.ariaCurrent = slug === now.next?.chapter ? 'step' : null;
      setText(row.words, words);
      setText(row.left, state === 'done' ? 'done' : timeWords(leftMs));
    }
  }
}

function nextWords(now: Standing): string {
  const { next } = now;
  const unplanned = store.plan ? '' : ' Steps for machines count as soon as you have a plan.';
  if (!next) return `${endWords(now)}${unplanned}`;
  if (next.lacks)
    return `The route needs ${next.lacks} in your plan. To do without, write “${next.lacks}: none”.`;
  if (!next.cell) return `The next step, ${next.step}, needs a plan. The Plan page helps you write one.`;
  const { subject, status } = next.cell;
  const state = status === 'todo' ? '' : ` (${STATUS_WORDS[status]})`;
  return `The next step is ${next.step} on ${subject}${state}.${unplanned}`;
}

function seriesWords({ state, title, done, total, failed, note }: SeriesInfo): string {
  if (state !== 'ended')
    return `${state === 'stopping' ? 'Stopping' : 'Running'} ${title}: ${done} of ${total}`;
  const result = `Ran ${title}: ${Math.max(0, done - failed)} passed, ${failed} failed.`;
  return note ? `${result} ${note.replaceAll('`', '')}` : result;
}
