/** On the cover: once the reader has run a step, "Begin" becomes "Continue", with a link to Progress. */
import { h, setText, show } from './dom.ts';
import { endOf, hasBegun, hrefOf, standing, standingSentence } from './standing.ts';
import { store } from './store.ts';

export class KfsContinue extends HTMLElement {
  #progress = h('a', { href: '/progress/', class: 'how-far', hidden: true });
  #undo: (() => void)[] = [];

  connectedCallback(): void {
    if (this.#undo.length > 0) return;
    this.append(this.#progress);
    this.#undo = [store.on('book', () => this.#render()), store.on('cells', () => this.#render())];
    this.#render();
  }

  disconnectedCallback(): void {
    for (const undo of this.#undo.splice(0)) undo();
  }

  #render(): void {
    const now = standing();
    const first = this.querySelector<HTMLAnchorElement>('a.first');
    if (!now || !first || !hasBegun(now)) return;
    const end = now.route?.ending ? endOf(now) : { href: '/progress/', title: 'No step is left to do' };
    first.href = now.next ? hrefOf(now.next) : end.href;
    setText(first, now.next ? `Continue: ${now.next.title}` : end.title);
    setText(this.#progress, `Progress: ${standingSentence(now)}`);
    show(this.#progress, true);
  }
}
