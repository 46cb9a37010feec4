/** Traces the reader's own cluster, and shows the events as they come. Only its button starts a trace. */
import type { LiveTrace } from '../../../runner/protocol/messages.ts';
import { h, setText, show, withCode } from '../dom.ts';
import { ask } from '../runner.ts';
import { store } from '../store.ts';
import { withNext } from '../words.ts';
import { TracePlayer } from './player.ts';

const POLL_MS = 500;

class KfsOwnTrace extends HTMLElement {
  readonly #player = new TracePlayer(JSON.parse(this.dataset.links!));
  readonly #button = h('button', {
    type: 'button',
    class: 'kfs-button primary',
    onclick: () => this.#press(),
  });
  readonly #status = h('p', { role: 'status' });
  readonly #notes = h('ul', { class: 'trace-notes' });
  #live: LiveTrace | undefined;
  #shown = '';
  #timer: number | undefined;
  #undo: (() => void)[] = [];

  connectedCallback(): void {
    if (this.#undo.length > 0) return;
    this.append(
      h('div', { class: 'trace-start' }, this.#button, this.#status),
      this.#player.element,
      this.#notes,
    );
    const look = () => void this.#ask('look');
    this.#undo = [store.on('link', look), store.on('cells', () => this.#live?.hasCluster || look())];
    this.#render();
    look();
  }

  disconnectedCallback(): void {
    clearTimeout(this.#timer);
    for (const undo of this.#undo.splice(0)) undo();
  }

  #press(): void {
    if (this.#button.ariaDisabled !== 'true') void this.#ask(this.#live?.isRunning ? 'stop' : 'start');
  }

  async #ask(action: 'look' | 'start' | 'stop'): Promise<void> {
    if (store.link === 'on') this.#live = (await ask({ type: 'trace', action })) ?? this.#live;
    clearTimeout(this.#timer);
    if (this.#live?.isRunning) this.#timer = setTimeout(() => void this.#ask('look'), POLL_MS);
    this.#render();
  }

  #render(): void {
    const { hasCluster, isRunning, trace, leftover } = this.#live ?? {};
    this.#button.ariaDisabled = String(store.link !== 'on' || !hasCluster);
    setText(this.#button, isRunning ? 'Stop' : trace ? 'Trace again' : 'Trace my cluster');
    setText(this.#status, statusOf(this.#live));
    show(this.#player.element, Boolean(trace?.events.length), this.#button);
    const notes = [...(trace?.notes ?? []), ...(leftover ? [leftover] : [])];
    const shown = JSON.stringify([trace?.events, notes]);
    if (shown === this.#shown) return;
    this.#shown = shown;
    if (trace) this.#player.show(trace, trace.events.length - 1);
    this.#notes.replaceChildren(...notes.map(note => h('li', {}, ...withCode(note))));
  }
}

function statusOf(live: LiveTrace | undefined): string {
  if (store.link !== 'on' || !live) return 'The runner isn’t connected.';
  if (!live.hasCluster)
    return 'You have no cluster yet. Follow the book through the chapter Node, or run the route See it work.';
  if (live.failure) return withNext(live.failure.message, live.failure.next);
  return live.trace?.headline ?? '';
}

customElements.define('kfs-own-trace', KfsOwnTrace);
