/** Below a step that has failed: the rows of What can go wrong that match its output. */
import type { Span, Trouble } from '../../runner/protocol/messages.ts';
import { h } from './dom.ts';

const nodesOf = (spans: Span[]): (Node | string)[] =>
  spans.map(({ text, code, href }) => {
    const words = code ? h('code', {}, text) : text;
    return href ? h('a', { href }, words) : words;
  });

export const troubleList = (troubles: Trouble[]): HTMLElement =>
  h(
    'dl',
    { class: 'troubles' },
    ...troubles.map(({ page, title, seen, means, todo }) =>
      h(
        'div',
        {},
        h('dt', {}, ...nodesOf(seen)),
        h('dd', {}, ...nodesOf(means)),
        h('dd', {}, ...nodesOf(todo), ' (', h('a', { href: `/${page}/` }, title), ')'),
      ),
    ),
  );
