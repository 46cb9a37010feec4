/** One event in words: what happens, what changed in the object, the line that proves it, and where the book builds it. */
import { isLong, piecesOf, secondsOf, sourceOf } from '../../../cluster/observe/trace/excerpt.ts';
import type { ObjectChange, Quote, TraceEvent } from '../../../cluster/services/messages.ts';
import { h, setText, withCode } from '../dom.ts';

/** By the id of a step. */
export type StepLinks = Record<string, { href: string; title: string }>;

export function cardOf(event: TraceEvent, at: number, links: StepLinks): HTMLElement {
  const { kind, title, text, ms, change, evidence, step } = event;
  const link = links[step];
  const time = ms === undefined ? (kind === 'observed' ? 'not timed' : '') : `at ${secondsOf(ms)}`;
  return h(
    'div',
    { class: 'trace-card', 'data-kind': kind },
    h(
      'p',
      { class: 'trace-title' },
      h('strong', {}, h('span', {}, `${at + 1} `), title),
      h('span', { class: 'trace-time' }, kind === 'explained' ? 'explanation, not observed' : time),
    ),
    h('p', { class: 'trace-text' }, ...withCode(text)),
    h('div', { class: 'trace-panels' }, change && changePanel(change), evidence && evidencePanel(evidence)),
    link &&
      h('p', { class: 'trace-built' }, 'You build this in ', h('a', { href: link.href }, link.title), '.'),
  );
}

function changePanel({ kind, name, revision, fields }: ObjectChange): HTMLElement {
  const lines = fields.flatMap(({ path, before, after }) => [
    before !== undefined && h('del', {}, h('span', { class: 'sr-only' }, 'before: '), `${path}: ${before}`),
    after !== undefined && h('ins', {}, h('span', { class: 'sr-only' }, 'now: '), `${path}: ${after}`),
  ]);
  return h(
    'div',
    { class: 'trace-panel' },
    h('p', {}, h('span', {}, h('b', {}, `${kind} ${name}`), `, revision ${revision}`)),
    h('div', { class: 'trace-lines' }, ...lines),
  );
}

function evidencePanel(quote: Quote): HTMLElement {
  const line = h('div', { class: 'trace-lines trace-quote' });
  const toggle = h('button', { type: 'button', class: 'trace-whole' });
  let isWhole = false;
  const draw = () => {
    line.replaceChildren(
      ...piecesOf(quote, isWhole).map(({ text, isMarked }) => (isMarked ? h('mark', {}, text) : text)),
    );
    setText(toggle, isWhole ? 'Show less' : 'Show the whole line');
    // The whole line scrolls.
    line.toggleAttribute('data-whole', isWhole);
    if (isWhole) line.tabIndex = 0;
    else line.removeAttribute('tabindex');
  };
  toggle.addEventListener('click', () => {
    isWhole = !isWhole;
    draw();
  });
  draw();
  const head = h(
    'p',
    {},
    h('span', {}, h('b', {}, 'Evidence'), ` from ${sourceOf(quote)}`),
    isLong(quote) && toggle,
  );
  return h('div', { class: 'trace-panel' }, head, line);
}
