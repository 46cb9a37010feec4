/** Steps through a trace: the picture, a slider below its columns, the objects, and the card of the current event. */
import type { Trace, TraceEvent } from '../../../cluster/services/messages.ts';
import { h, setText } from '../dom.ts';
import { cardOf, type StepLinks } from './card.ts';
import { columnsOf, drawingOf, type Shape } from './drawing.ts';

const PLAY_MS = 3000;
const OBJECTS = ['Deployment', 'ReplicaSet', 'Pod', 'Service'];
const KEYS: Record<string, number> = { ArrowLeft: -1, ArrowRight: 1 };

export class TracePlayer {
  readonly element = h('div', { class: 'trace-player' });
  readonly #links: StepLinks;
  readonly #picture = h('div');
  readonly #cards = h('div', { class: 'trace-cards' });
  readonly #count = h('span', { 'aria-hidden': 'true' });
  readonly #slider = h('input', { type: 'range', min: 1, 'aria-label': 'Event' });
  readonly #back = this.#button('Back', () => this.#step(-1));
  readonly #next = this.#button('Next', () => this.#step(1));
  readonly #play = this.#button('Play', () => (this.#timer === undefined ? this.#start() : this.#pause()));
  readonly #objects = OBJECTS.map(name => ({ name, words: h('dd') }));
  readonly #spoken = h('p', { class: 'sr-only', role: 'status' });
  #events: TraceEvent[] = [];
  #at = 0;
  #timer: number | undefined;

  constructor(links: StepLinks) {
    this.#links = links;
    this.#next.classList.add('primary');
    this.#slider.addEventListener('input', () => this.#choose(this.#slider.valueAsNumber - 1));
    this.#picture.addEventListener('click', ({ target }) => {
      const at = (target as Element).closest<SVGElement>('.trace-column')?.dataset.at;
      if (at === undefined) return;
      this.#choose(Number(at));
      this.#slider.focus({ preventScroll: true });
    });
    const buttons = h('div', { class: 'trace-buttons' }, this.#back, this.#next, this.#play);
    buttons.addEventListener('keydown', event => {
      const by = KEYS[event.key];
      if (!by || event.altKey || event.metaKey) return;
      event.preventDefault();
      this.#step(by);
    });
    const objects = this.#objects.map(({ name, words }) => h('div', {}, h('dt', {}, name), words));
    this.element.append(
      this.#picture,
      h('div', { class: 'trace-slider' }, this.#count, h('div', {}, this.#slider)),
      h('div', { class: 'trace-bar' }, buttons, h('dl', { class: 'trace-objects' }, ...objects)),
      this.#cards,
      this.#spoken,
    );
  }

  show({ events }: Trace, at: number): void {
    this.#pause();
    this.#events = events;
    this.#picture.replaceChildren(build(drawingOf(events)));
    // All cards share one place, so that the text below doesn't jump.
    this.#cards.replaceChildren(...events.map((event, index) => cardOf(event, index, this.#links)));
    this.#slider.max = String(events.length);
    this.element.style.setProperty('--events', String(events.length));
    this.element.style.setProperty('--columns', String(columnsOf(events)));
    this.#moveTo(at);
  }

  get at(): number {
    return this.#at;
  }

  #button(name: string, onclick: () => void): HTMLButtonElement {
    return h('button', { type: 'button', class: 'kfs-button', onclick }, name);
  }

  #step(by: number): void {
    this.#choose(this.#at + by);
    this.#speak();
  }

  #choose(at: number): void {
    this.#pause();
    this.#moveTo(at);
  }

  #start(): void {
    const last = this.#events.length - 1;
    const advance = () => {
      this.#moveTo(this.#at === last ? 0 : this.#at + 1);
      if (this.#at === last) this.#pause();
      setText(this.#spoken, this.#events[this.#at]!.title);
    };
    this.#timer = setInterval(() => document.hidden || advance(), PLAY_MS);
    setText(this.#play, 'Pause');
    advance();
  }

  #pause(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
    setText(this.#play, 'Play');
  }

  /** The slider speaks for itself, but a button doesn't. */
  #speak(): void {
    const { title, text } = this.#events[this.#at]!;
    setText(this.#spoken, `${title}. ${text.replaceAll('`', '')}`);
  }

  #moveTo(wanted: number): void {
    const events = this.#events;
    const at = Math.max(0, Math.min(wanted, events.length - 1));
    const event = events[at];
    if (!event) return;
    this.#at = at;
    this.#slider.value = String(at + 1);
    this.#slider.ariaValueText = `${at + 1} of ${events.length}: ${event.title}`;
    setText(this.#count, `${at + 1} of ${events.length}`);
    // A disabled button would lose the focus.
    this.#back.ariaDisabled = String(at === 0);
    this.#next.ariaDisabled = String(at === events.length - 1);
    for (const [index, card] of [...this.#cards.children].entries())
      card.toggleAttribute('data-current', index === at);
    for (const part of this.#picture.querySelectorAll<SVGElement>('[data-at]'))
      part.dataset.when = ['past', 'now', 'later'][Math.sign(Number(part.dataset.at) - at) + 1]!;
    for (const part of this.#picture.querySelectorAll<HTMLElement>('[data-lane]'))
      part.toggleAttribute(
        'data-current',
        part.dataset.lane === event.lane || part.dataset.lane === event.to,
      );
    for (const { name, words } of this.#objects) {
      const latest = events.findLast(({ summary }, index) => index <= at && summary?.of === name);
      setText(words, latest?.summary?.text ?? 'not yet');
      words.parentElement!.dataset.when = !latest ? 'later' : latest === event ? 'now' : 'past';
    }
  }
}

function build({ tag, attributes, children }: Shape, isSvg = false): Element {
  const inSvg = isSvg || tag === 'svg';
  const element = inSvg
    ? document.createElementNS('http://www.w3.org/2000/svg', tag)
    : document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  element.append(...children.map(child => (typeof child === 'string' ? child : build(child, inSvg))));
  return element;
}
