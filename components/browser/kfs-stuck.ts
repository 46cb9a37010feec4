/** Lists the machines whose joining gets no further: at which step, why, and since when. Empty while there are none. */
import type { StuckMachine } from '../../runner/protocol/messages.ts';
import { h } from './dom.ts';
import { ask } from './runner.ts';
import { store } from './store.ts';

const POLL_MS = 3000;

export class KfsStuck extends HTMLElement {
  #shown = '[]';
  #timer: number | undefined;
  #undo: (() => void) | undefined;

  connectedCallback(): void {
    this.setAttribute('role', 'status');
    this.#timer = setInterval(() => void this.#look(), POLL_MS);
    this.#undo = store.on('link', () => void this.#look());
    void this.#look();
  }

  disconnectedCallback(): void {
    clearInterval(this.#timer);
    this.#undo?.();
  }

  async #look(retry = false): Promise<void> {
    if (store.link !== 'on' || document.hidden) return;
    const machines = (await ask({ type: 'stuck', retry }, retry ? undefined : () => {}))?.machines;
    if (!machines || JSON.stringify(machines) === this.#shown) return;
    this.#shown = JSON.stringify(machines);
    const again = h(
      'button',
      { type: 'button', class: 'kfs-button', onclick: () => void this.#look(true) },
      'Try again now',
    );
    this.replaceChildren(...(machines.length > 0 ? [...machines.map(describe), again] : []));
  }
}

function describe({ machine, kind, cell, reason, since, retryAt }: StuckMachine): HTMLElement {
  if (kind === 'stopped')
    return h(
      'p',
      {},
      h('strong', {}, `${machine} isn’t joining.`),
      ` You stopped its steps on ${time(since)}.`,
    );
  const step = cell && store.step(cell.step);
  return h(
    'p',
    {},
    h('strong', {}, `${machine} is stuck`),
    ...(step
      ? [' at ', h('a', { href: `/${step.page}/#${step.heading.anchor}` }, step.id), ` (${cell.subject})`]
      : []),
    ` since ${time(since)}: ${reason.replaceAll('`', '')}.`,
    kind === 'failed' && retryAt ? ` Next try: ${time(retryAt)}.` : '',
  );
}

const time = (moment: string): string =>
  new Date(moment).toLocaleString(undefined, { dateStyle: 'medium', timeStyle: 'short' });
