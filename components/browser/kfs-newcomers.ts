/** Lets machines join the plan that nobody has described, for an hour. */
import type { Replies } from '../../runner/protocol/messages.ts';
import { h, setText, show } from './dom.ts';
import { ask } from './runner.ts';
import { store } from './store.ts';

const MOST = 99;
const POLL_MS = 3000;
const SERVE = 'kfs install serve --boot';

export class KfsNewcomers extends HTMLElement {
  #count = h('input', { type: 'number', min: 1, max: MOST, value: 1, required: true, id: 'kfs-newcomers' });
  #state = h('p', { role: 'status' });
  #begin = h('button', { type: 'submit', class: 'kfs-button' }, 'Let them join for an hour');
  #timer: number | undefined;
  #end = h(
    'button',
    { type: 'button', class: 'kfs-button', onclick: () => void this.#welcome(0) },
    'Stop accepting machines',
  );
  #undo: (() => void) | undefined;

  connectedCallback(): void {
    if (this.#undo) return;
    const submit = (event: SubmitEvent) => {
      event.preventDefault();
      void this.#welcome(this.#count.valueAsNumber);
    };
    const form = h(
      'form',
      { class: 'kfs-field', onsubmit: submit },
      h('label', { for: 'kfs-newcomers' }, 'How many machines?'),
      h('div', { class: 'kfs-buttons' }, this.#count, this.#begin, this.#end),
    );
    const help = h(
      'p',
      { class: 'kfs-help' },
      'New machines can add themselves to the plan when they boot over PXE. Each gets the next name and address, and the cluster uses its empty disks. Your workstation must be running ',
      h('code', {}, SERVE),
      '.',
    );
    this.append(
      h(
        'section',
        { class: 'kfs-section', 'aria-label': 'New machines' },
        h('h2', {}, 'New machines'),
        help,
        form,
        this.#state,
      ),
    );
    // One that joins changes the plan.
    this.#undo = store.on('book', () => void this.#look());
    if (store.book) void this.#look();
  }

  disconnectedCallback(): void {
    clearTimeout(this.#timer);
    this.#undo?.();
    this.#undo = undefined;
  }

  async #welcome(count: number): Promise<void> {
    this.#say(await ask({ type: 'newcomers', count }));
  }

  async #look(): Promise<void> {
    this.#say(await ask({ type: 'newcomers' }, () => {}));
  }

  #say(answer: Replies['newcomers'] | undefined): void {
    if (!answer) return;
    const { left, until, serving } = answer;
    const time = new Date(until).toLocaleTimeString(undefined, { timeStyle: 'short' });
    const machines = left === 1 ? '1 machine' : `${left} machines`;
    const welcome = serving
      ? `${machines} may still join until ${time}.`
      : `No machine can join yet, because “${SERVE}” isn’t running. When you start it, ${machines} may join until ${time}.`;
    const idle = store.plan ? '' : 'Machines can join as soon as you have saved a plan.';
    setText(this.#state, left > 0 ? welcome : idle);
    this.#state.classList.toggle('kfs-warning', left > 0 && !serving);
    this.#begin.disabled = !store.plan;
    clearTimeout(this.#timer);
    if (left > 0) this.#timer = setTimeout(() => void this.#look(), POLL_MS);
    show(this.#end, left > 0, this.#count);
  }
}
