/** The panels around the drawing: faults with their cures, the changes, and the parts with their chapters. */
import type { Finding, Health, Part } from '../../../runner/protocol/messages.ts';
import { h } from '../dom.ts';
import { icon } from '../icons.ts';
import { age } from './times.ts';

const panel = (name: string, title: string, ...children: HTMLElement[]) =>
  h('section', { class: `cluster-${name}`, 'aria-label': title }, h('h2', {}, title), ...children);

export function findingsPanel({ faults, warnings }: Health, base: string): HTMLElement | undefined {
  const item = ({ text, next, cure }: Finding, kind: string) =>
    h(
      'li',
      { 'data-kind': kind, 'data-key': next },
      h('p', {}, h('strong', {}, kind === 'warning' ? `Warning: ${text}` : text)),
      h('p', {}, ...withCode(next), ' See ', h('a', { href: base + cure.path }, cure.title), '.'),
    );
  const items = [...faults.map(one => item(one, 'fault')), ...warnings.map(one => item(one, 'warning'))];
  return items.length > 0 ? panel('findings', 'What to do', h('ul', {}, ...items)) : undefined;
}

const withCode = (text: string) =>
  text.split('`').map((piece, at) => (at % 2 ? h('code', {}, piece) : piece));

export function historyPanel({ history }: Health): HTMLElement | undefined {
  const links = history?.map(({ title, url }) =>
    h('p', {}, h('a', { href: url, target: '_blank', rel: 'noreferrer' }, title)),
  );
  return links && panel('history', 'History', ...links);
}

export function changesPanel({ changes, machines }: Health, clock: (at: number) => string): HTMLElement {
  const items = changes
    .toReversed()
    .map(({ at, text, tone }) =>
      h(
        'li',
        { 'data-key': `${at} ${text}`, 'data-tone': tone },
        h('span', { class: 'cluster-when' }, clock(at)),
        ' ',
        h('span', {}, text),
      ),
    );
  const canFail = machines.filter(({ lab, state }) => lab && state === 'answers').length > 2;
  const hint = canFail
    ? 'Nothing yet. When a machine fails, watch the virtual IP, etcd’s leader, and the pods.'
    : 'Nothing yet.';
  const list =
    items.length > 0
      ? h('ol', { tabindex: 0, 'aria-label': 'Changes, newest first' }, ...items)
      : h('p', {}, hint);
  return panel('changes', 'What has happened', list);
}

const SHAPES = { ok: 'done', attention: 'drifted', asking: 'running', later: 'todo' } as const;
const WORDS = { ok: 'healthy', attention: 'needs attention', asking: 'checking', later: 'not built yet' };

/** What the book has built comes first, newest chapter first. The rest follows in the book's order. */
export function partsPanel({ parts }: Health, base: string, now: number): HTMLElement {
  const built = parts.filter(({ state }) => state !== 'later').toReversed();
  const later = parts.filter(({ state }) => state === 'later');
  const item = ({ id, title, state, lines, asOf, chapter }: Part) => {
    const link = (text: string) => h('a', { href: base + chapter.path }, text);
    return h(
      'li',
      { 'data-key': id, 'data-state': state },
      h(
        'h3',
        {},
        icon(SHAPES[state]),
        state === 'later' ? title : link(title),
        h('span', { class: 'sr-only' }, `: ${WORDS[state]}`),
      ),
      state === 'later' && h('p', {}, 'You build it in ', link(chapter.title), '.'),
      ...lines.map(line => h('p', {}, line)),
      asOf !== undefined && h('p', { class: 'cluster-heard' }, `The last response came ${age(now - asOf)}.`),
    );
  };
  return panel('parts', 'Components', h('ul', {}, ...[...built, ...later].map(item)));
}
