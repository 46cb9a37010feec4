/** The tree's rows and its keyboard, as in the tree pattern of WAI-ARIA. The selection follows the focus. */
import { printable } from '../../../cluster/observe/explain/model/details.ts';
import { standingOf } from '../../../cluster/observe/explain/model/model.ts';
import { h } from '../dom.ts';
import { pathTo, type TreeNode } from './nodes.ts';

interface Row {
  node: TreeNode;
  parent: TreeNode | undefined;
}

/** `opens`: the reader wants to read it, and isn't just passing by. */
type Choose = (id: string, opens: boolean) => void;

export class Tree {
  readonly element = h('ul', {
    class: 'machine-tree',
    role: 'tree',
    tabindex: 0,
    'aria-label': 'Files, ports, units, and processes',
    onkeydown: event => this.#press(event),
  });
  readonly #choose: Choose;
  #nodes: TreeNode[] = [];
  #rows: Row[] = [];
  #selected = '';
  /** While a search opens everything, these are the closed ones. */
  #toggled = new Set<string>();
  #whileBrowsing = this.#toggled;

  constructor(choose: Choose) {
    this.#choose = choose;
  }

  show(nodes: TreeNode[], isSearch: boolean): void {
    this.#nodes = nodes;
    this.#toggled = isSearch ? new Set() : this.#whileBrowsing;
    this.select(this.#selected);
  }

  select(id: string): void {
    this.#selected = id;
    for (const node of pathTo(this.#nodes, id).slice(0, -1)) if (!this.#isOpen(node)) this.#toggle(node);
    this.#draw();
  }

  #isOpen({ id }: TreeNode): boolean {
    return this.#toggled.has(id) === (this.#toggled === this.#whileBrowsing);
  }

  #toggle({ id }: TreeNode): void {
    if (!this.#toggled.delete(id)) this.#toggled.add(id);
  }

  #activate(node: TreeNode): void {
    if (!node.item) this.#toggle(node);
    this.#choose(node.id, node.item !== undefined);
  }

  #draw(): void {
    this.#rows = [];
    const rowsOf = (nodes: TreeNode[], level: number, parent?: TreeNode): HTMLElement[] =>
      nodes.flatMap((node, index) => {
        const row = this.#row(node, `machine-row-${this.#rows.push({ node, parent })}`, level);
        row.setAttribute('aria-posinset', `${index + 1}`);
        row.setAttribute('aria-setsize', `${nodes.length}`);
        return [row, ...(this.#isOpen(node) ? rowsOf(node.children, level + 1, node) : [])];
      });
    const { element } = this;
    element.replaceChildren(...rowsOf(this.#nodes, 1));
    element.hidden = this.#rows.length === 0;
    const current = element.querySelector<HTMLElement>('[aria-selected="true"]');
    if (!current) {
      element.removeAttribute('aria-activedescendant');
      return;
    }
    element.setAttribute('aria-activedescendant', current.id);
    // Only the tree scrolls. scrollIntoView would move the page, too.
    const [top, height] = [current.offsetTop - element.scrollTop, current.offsetHeight];
    if (top < -height || top > element.clientHeight + height)
      element.scrollTop += top - element.clientHeight / 2;
    else element.scrollTop += Math.min(top, 0) + Math.max(top + height - element.clientHeight, 0);
  }

  #row(node: TreeNode, id: string, level: number): HTMLElement {
    const { item, label, count, findings } = node;
    const standing = item && standingOf(item);
    const note =
      item?.kind === 'port' ? item.holders.at(-1)?.replace(/\[\d+\]$/, '') : item ? undefined : `${count}`;
    return h(
      'li',
      {
        id,
        role: 'treeitem',
        style: `--level: ${level}`,
        'aria-level': level,
        'aria-selected': `${node.id === this.#selected}`,
        'aria-expanded': item ? undefined : `${this.#isOpen(node)}`,
        'data-standing': standing,
        onclick: () => this.#activate(node),
      },
      h('span', { class: 'name' }, printable(label)),
      findings > 0 && h('span', { class: 'finding' }, standing ?? `${findings} ✘`),
      note !== undefined && h('span', { class: 'note' }, printable(note)),
    );
  }

  #press(event: KeyboardEvent): void {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const rows = this.#rows;
    const at = rows.findIndex(({ node }) => node.id === this.#selected);
    const { node, parent } = rows[at] ?? {};
    const go = (to: TreeNode | undefined) => to && this.#choose(to.id, false);
    const isOpen = node !== undefined && !node.item && this.#isOpen(node);
    const actions: Record<string, () => unknown> = {
      ArrowDown: () => go(rows[at + 1]?.node),
      ArrowUp: () => go(rows[at - 1]?.node),
      Home: () => go(rows[0]?.node),
      End: () => go(rows.at(-1)?.node),
      ArrowRight: () => node && !node.item && (isOpen ? go(node.children[0]) : this.#activate(node)),
      ArrowLeft: () => (isOpen ? this.#activate(node) : go(parent)),
      Enter: () => node && this.#activate(node),
      ' ': () => node && this.#activate(node),
    };
    const startsSo = ({ node }: Row) => node.label.replace(/^[/:]/, '').toLowerCase().startsWith(event.key);
    const byLetter = () => go([...rows.slice(at + 1), ...rows].find(startsSo)?.node);
    const action = actions[event.key] ?? (/^[a-z0-9]$/.test(event.key) ? byLetter : undefined);
    if (!action) return;
    event.preventDefault();
    action();
  }
}
