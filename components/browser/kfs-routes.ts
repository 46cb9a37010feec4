/** On the cover and in the outline: a button for each route. The lab's route runs by itself. */
import { h, setText } from './dom.ts';
import { ask } from './runner.ts';
import { hrefOf, standing } from './standing.ts';
import { store } from './store.ts';

export class KfsRoutes extends HTMLElement {
  #undo: (() => void)[] = [];

  connectedCallback(): void {
    if (this.#undo.length > 0) return;
    for (const section of this.querySelectorAll<HTMLElement>('[data-route]')) {
      const follow = () => void this.#follow(section.dataset.route!);
      const button = h('button', { type: 'button', class: 'kfs-button', onclick: follow });
      section.append(h('p', { class: 'choice' }, button, h('span')));
    }
    this.#undo = [store.on('book', () => this.#render()), store.on('link', () => this.#render())];
    this.#render();
  }

  disconnectedCallback(): void {
    for (const undo of this.#undo.splice(0)) undo();
  }

  #render(): void {
    for (const section of this.querySelectorAll<HTMLElement>('[data-route]')) {
      const route = store.book?.routes.find(({ name }) => name === section.dataset.route);
      const lacksLab = route?.lab === true && !store.plan?.lab;
      const button = section.querySelector('button')!;
      button.disabled = !route || lacksLab || store.link !== 'on';
      setText(button, route?.lab ? 'Run it in the lab' : 'Follow this route');
      const why = store.plan ? 'Your plan is for real machines.' : 'There is no lab yet.';
      const note = lacksLab ? why : route && route.name === store.route ? 'This is your route.' : '';
      setText(button.nextElementSibling!, note);
    }
  }

  async #follow(name: string): Promise<void> {
    const { book, plan } = store;
    if (!book || (await ask({ type: 'route', name })) === undefined) return;
    if (!book.routes.find(route => route.name === name)?.lab) {
      const next = standing()?.next;
      return location.assign(next ? hrefOf(next) : '/progress/');
    }
    // As with `kfs run --lab`, the steps may erase the lab's own disks.
    const destroy = plan?.lab ? plan.machines.map(machine => machine.name) : [];
    if (await ask({ type: 'series', what: [], route: name, book: book.digest, destroy }))
      location.assign('/progress/');
  }
}
