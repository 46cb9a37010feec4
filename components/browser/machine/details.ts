/** The panel beside the tree: everything about one item, or an overview of a directory or a group. */
import { count } from '../../../base/words.ts';
import {
  commandsFor,
  type Fact,
  factsOf,
  linesOf,
  printable,
  type Value,
} from '../../../cluster/observe/explain/model/details.ts';
import {
  type ExplainedMachine,
  type FileItem,
  type Item,
  isAccountedFor,
  standingOf,
  VERDICTS,
  WITHHELD,
} from '../../../cluster/observe/explain/model/model.ts';
import { h } from '../dom.ts';
import type { TreeNode } from './nodes.ts';

const GROUPS: Record<string, string> = {
  Ports:
    'The sockets that listen in the machine’s own network namespace. A Service’s port is an nftables rule, so it isn’t here.',
  Units: 'The units that systemd runs, and the idle ones that didn’t come with the image.',
  Processes: 'Everything that runs, apart from the kernel’s threads. Their arguments stay on the machine.',
};

/** The address of an item on this page. */
export const hashOf = (id: string): string => `#${encodeURI(printable(id)).replaceAll('#', '%23')}`;

export const linkTo = (id: string, text = id): HTMLElement =>
  h('a', { href: hashOf(id), class: 'of-item' }, printable(text));

export const badgeOf = (item: Item): HTMLElement =>
  h(
    'span',
    { class: 'machine-badge', 'data-standing': standingOf(item), 'data-good': isAccountedFor(item) },
    standingOf(item),
  );

export function detailsOf(node: TreeNode, machine: ExplainedMachine, base: string, words: string[]): Node[] {
  const { item, id } = node;
  const purpose = item ? item.purpose : (GROUPS[id] ?? machine.directories[id]);
  const kind =
    item?.kind ?? count(node.count, id.startsWith('/') ? 'file' : (node.children[0]?.item?.kind ?? 'item'));
  const head = [
    h('p', { class: 'machine-kind' }, kind),
    h(
      'h2',
      { tabindex: -1 },
      ...printable(id)
        .split(/(?<=\/)/)
        .flatMap(part => [part, h('wbr')]),
    ),
    ...(purpose ? [h('p', { class: 'machine-purpose' }, printable(purpose))] : []),
  ];
  if (!item) return [...head, overviewOf(node, machine)];
  const commands = commandsFor(item, machine);
  const unitFile = machine.items.find(({ name }) => item.kind === 'unit' && name === item.uses?.[0]);
  return [
    ...head,
    h('p', { class: 'machine-reason' }, badgeOf(item), ' ', VERDICTS[item.verdict][1]),
    listOf(factsOf(item, machine), value => shownValue(value, base)),
    ...(item.kind === 'file' ? contentsOf(item, words) : []),
    ...(unitFile?.kind === 'file' && unitFile.text && /\.(?!conf$)\w+$/.test(unitFile.name)
      ? contentsOf(unitFile, words, 'The unit file')
      : []),
    ...(commands.length > 0 ? [listOf(commands, ({ text }) => h('code', {}, text))] : []),
  ];
}

const shownValue = ({ text, item, href }: Value, base: string): Node | string =>
  item ? linkTo(item) : href ? h('a', { href: `${base}${href}` }, text) : text;

const listOf = (facts: Fact[], shown: (value: Value) => Node | string): HTMLElement =>
  h(
    'dl',
    {},
    ...facts.map(({ label, values }) =>
      h('div', {}, h('dt', {}, label), ...values.map(value => h('dd', {}, shown(value)))),
    ),
  );

function overviewOf({ children }: TreeNode, { directories, origins }: ExplainedMachine): HTMLElement {
  const about = ({ id, item }: TreeNode) =>
    item
      ? (item.purpose ?? (item.kind === 'process' ? item.pod : origins[item.origin ?? -1]?.about))
      : directories[id];
  const row = (node: TreeNode) =>
    h(
      'li',
      {},
      linkTo(node.id, node.item ? node.label : `${node.label}/`),
      h('span', {}, node.item && node.findings > 0 ? badgeOf(node.item) : printable(about(node) ?? '')),
    );
  return h('ul', { class: 'machine-overview' }, ...children.map(row));
}

function contentsOf(file: FileItem, words: string[], title = 'Contents'): Node[] {
  if (file.certificate) {
    const fields = Object.entries(file.certificate).map(([label, text]) => ({ label, values: [{ text }] }));
    return [
      h('h3', {}, 'The certificate'),
      h(
        'div',
        { class: 'machine-certificate' },
        listOf(fields, ({ text }) => printable(text)),
      ),
    ];
  }
  if (file.text === undefined)
    return file.withheld ? [h('p', { class: 'machine-withheld' }, WITHHELD[file.withheld])] : [];
  if (file.text === '') return [h('p', { class: 'machine-withheld' }, 'It’s empty.')];
  const paths = new Set(file.uses);
  const lines = linesOf(file).map(({ text, change }) => {
    if (change)
      return h(
        change === 'removed' ? 'del' : 'ins',
        {},
        h('span', { class: 'sr-only' }, `${change}: `),
        `${text}\n`,
      );
    const isFound = words.some(word => text.toLowerCase().includes(word));
    const pieces = text
      .split(/(\/(?:etc|usr|opt)\/[\w./@:+-]*\w)/)
      .map(piece => (paths.has(piece) ? linkTo(piece) : piece));
    return h(isFound ? 'mark' : 'span', { class: /^\s*#/.test(text) && 'comment' }, ...pieces, '\n');
  });
  return [
    h('h3', {}, file.edits ? 'What the book wrote, and where the file differs' : title),
    h('pre', { class: 'machine-text' }, ...lines),
    ...(file.edits
      ? [h('p', { class: 'machine-withheld' }, 'New lines may hold a secret, so they stay on the machine.')]
      : []),
  ];
}
