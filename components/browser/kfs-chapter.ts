/** The progress of a page's steps above its text: a bar, and what can be run as a whole, the page or its chapter. */

import { progressOf, progressWords } from '../../runner/progress.ts';
import type { StepInfo } from '../../runner/protocol/messages.ts';
import { announce } from './announce.ts';
import { h, setText, show } from './dom.ts';
import { icon } from './icons.ts';
import { runSeries, type Wanted } from './run-series.ts';
import { ask } from './runner.ts';
import { store } from './store.ts';

export class KfsChapter extends HTMLElement {
  #bar = h('div', {
    class: 'kfs-bar',
    role: 'progressbar',
    'aria-label': 'Steps of this page',
    'aria-valuemin': 0,
  });
  #words = h('p', { class: 'kfs-chapter-words', tabindex: -1 });
  #runWords = h('span');
  #run = h(
    'button',
    { type: 'button', class: 'kfs-button', onclick: () => void runSeries(this.#page()) },
    icon('play'),
    this.#runWords,
  );
  #whole = h(
    'button',
    { type: 'button', class: 'kfs-button quiet', onclick: () => this.#runChapter() },
    'Run chapter',
  );
  #stale = h(
    'button',
    {
      type: 'button',
      class: 'kfs-button',
      onclick: () => void runSeries({ ...this.#page(), stale: true }),
    },
    'Run what is stale',
  );
  #stop = h(
    'button',
    { type: 'button', class: 'kfs-button danger', hidden: true, onclick: () => this.#end() },
    icon('stop'),
    'Stop after this step',
  );
  #note = h('p', { class: 'kfs-chapter-words', hidden: true });
  #command = h('code');
  #back = h(
    'p',
    { class: 'kfs-chapter-words', hidden: true },
    'If the terminal said that it saved this chapter, you can return here later: stop the runner and type ',
    this.#command,
    '.',
  );
  #undo: (() => void)[] = [];

  connectedCallback(): void {
    if (this.#undo.length > 0) return;
    this.classList.add('not-content');
    for (const part of ['done', 'running', 'worn', 'failed']) this.#bar.append(h('span', { class: part }));
    this.append(
      this.#bar,
      h(
        'div',
        { class: 'kfs-chapter-line' },
        this.#words,
        h('span', { class: 'kfs-actions' }, this.#run, this.#whole, this.#stale, this.#stop),
      ),
      this.#note,
      this.#back,
    );
    this.#undo = [
      store.on('book', () => this.#render()),
      store.on('cells', () => this.#render()),
      store.on('link', () => this.#render()),
      store.on('series', series => {
        this.#render();
        const note = series?.note?.replaceAll('`', '') ?? '';
        setText(this.#note, note);
        show(this.#note, note !== '');
        if (series?.state === 'ended')
          announce(
            `${series.title}: ended, ${series.done} done, ${series.failed} failed${note && `. ${note}`}`,
          );
      }),
    ];
    this.#render();
  }

  disconnectedCallback(): void {
    for (const undo of this.#undo.splice(0)) undo();
  }

  get #slug(): string {
    return this.dataset.chapter ?? '';
  }

  get #steps(): StepInfo[] {
    return (store.book?.steps ?? []).filter(({ page }) => page === this.#slug);
  }

  /** All steps of the chapter that this page belongs to. */
  get #all(): StepInfo[] {
    const slug = this.#steps[0]?.chapter;
    return (store.book?.steps ?? []).filter(({ chapter }) => chapter === slug);
  }

  #runChapter(): void {
    void runSeries({ what: [this.#all[0]?.chapter ?? this.#slug] });
  }

  /** A chapter's first page has the chapter's name, which means all its pages: so it is named with its last step. */
  #page(): Wanted {
    const last = this.#steps.at(-1);
    const isFirst = last?.chapter === this.#slug && this.#all.at(-1) !== last;
    return { what: [this.#slug], ...(last && isFirst && { to: last.id }) };
  }

  #render(): void {
    const steps = this.#steps;
    const chapter = this.#all;
    const isPart = chapter.length > steps.length;
    const progress = progressOf(steps, id => store.cellsOf(id));
    const { total, done } = progress;
    this.hidden = total === 0;
    this.#bar.setAttribute('aria-valuemax', String(total));
    this.#bar.setAttribute('aria-valuenow', String(done));
    this.#bar.setAttribute('aria-valuetext', progressWords(progress));
    for (const part of this.#bar.children as HTMLCollectionOf<HTMLElement>) {
      part.style.width = `${(100 * progress[part.className as 'done']) / Math.max(1, total)}%`;
    }
    const { series } = store;
    const going = series
      ? `${series.state === 'stopping' ? 'Stopping' : 'Running'} ${series.title}: ${series.done} of ${series.total}`
      : '';
    setText(this.#words, going || sentence(progressWords(progress)));
    const stale = steps.some(({ id }) => store.cellsOf(id).some(({ status }) => status === 'stale'));
    const rest = progressOf(chapter, id => store.cellsOf(id));
    setText(this.#runWords, isPart ? 'Run page' : 'Run chapter');
    this.#run.disabled = this.#whole.disabled = this.#stale.disabled = store.link !== 'on';
    this.#stop.disabled = series?.state === 'stopping';
    // As on a step's line: the keyboard of a button that goes is left on the words.
    const planned = chapter.filter(({ id, asked }) => !asked && store.cellsOf(id).length > 0);
    const isEnd = planned.at(-1)?.page === this.#slug && rest.done === rest.total;
    setText(this.#command, `./kfs lab back ${chapter[0]?.chapter}`);
    show(this.#back, isEnd && onMachines(chapter) && store.plan?.lab === true);
    show(this.#stop, series !== undefined, this.#words);
    show(this.#run, !series && done < total, this.#words);
    show(this.#whole, !series && isPart && rest.done < rest.total, this.#words);
    show(this.#stale, !series && stale, this.#words);
  }

  #end(): void {
    if (store.series) void ask({ type: 'series.stop', id: store.series.id });
  }
}

/** What only the workstation has done is not worth going back to. */
const onMachines = (steps: StepInfo[]): boolean => steps.some(({ on }) => on !== 'workstation');

const sentence = (text: string): string => `${text}.`;
