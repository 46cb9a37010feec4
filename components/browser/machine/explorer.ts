/** The verdict, the search, the tree, and the details. The address names the selection, so it can be shared. */
import { count } from '../../../base/words.ts';
import { printable, summaryOf } from '../../../cluster/observe/explain/model/details.ts';
import { itemsNamed, search } from '../../../cluster/observe/explain/model/find.ts';
import {
  type ExplainedMachine,
  findingsOf,
  type Item,
} from '../../../cluster/observe/explain/model/model.ts';
import { h, setText } from '../dom.ts';
import { badgeOf, detailsOf, hashOf, linkTo } from './details.ts';
import { pathTo, type TreeNode, treeOf } from './nodes.ts';
import { Tree } from './tree.ts';

/** Good places to begin. A machine shows those that it has. */
const EXAMPLES = [
  '/etc/kubernetes/pki/apiserver.crt',
  '/etc/systemd/system/etcd.service',
  ':2379',
  'kubelet.service',
  'coredns',
];
const MOST_FINDINGS = 12;

const typedInAddress = (): string =>
  new URLSearchParams(`id=${location.hash.slice(1).replace(/[+&]/g, encodeURIComponent)}`).get('id') ?? '';

export class Explorer {
  readonly element = h('div', { class: 'machine-explorer', hidden: true });
  readonly #base: string;
  readonly #verdict = h('div', { class: 'machine-verdict' });
  readonly #query = h('input', {
    type: 'search',
    placeholder: 'Search names and contents',
    'aria-label': 'Search this machine',
    autocapitalize: 'off',
    spellcheck: 'false',
    oninput: () => this.#filter(),
    onkeydown: event => this.#leaveSearch(event),
  });
  readonly #withImage = h('input', { type: 'checkbox', onchange: () => this.#filter() });
  readonly #found = h('p', { class: 'machine-found', role: 'status' });
  readonly #tree = new Tree((id, opens) => this.#choose(id, opens));
  readonly #details = h('section', { class: 'machine-details', 'aria-label': 'Details' });
  readonly #back = h(
    'button',
    { type: 'button', class: 'kfs-button machine-back', onclick: () => this.#showTree() },
    '← Back to the tree',
  );
  readonly #follow = () => this.#open(this.#addressed());
  #machine: ExplainedMachine | undefined;
  #nodes: TreeNode[] = [];
  #matches: Item[] = [];
  #selected = '';

  constructor(base: string) {
    this.#base = base;
    const filter = h('label', {}, this.#withImage, 'Include the image’s files');
    const finder = h(
      'div',
      { class: 'machine-finder' },
      this.#query,
      h('div', {}, filter, this.#found),
      this.#tree.element,
    );
    this.#details.addEventListener('keydown', ({ key }) => key === 'Escape' && this.#showTree());
    // A link to the present address causes no hashchange.
    this.element.addEventListener('click', ({ target }) => {
      if (target instanceof HTMLAnchorElement && target.matches('.of-item') && target.hash === location.hash)
        this.#follow();
    });
    this.element.append(this.#verdict, h('div', { class: 'machine-panes' }, finder, this.#details));
    addEventListener('hashchange', this.#follow);
  }

  stop(): void {
    removeEventListener('hashchange', this.#follow);
  }

  show(machine: ExplainedMachine): void {
    this.#machine = machine;
    this.element.hidden = false;
    const findings = findingsOf(machine);
    const examples = EXAMPLES.flatMap(typed =>
      itemsNamed(machine, typed)
        .slice(0, 1)
        .map(({ name }) => ({ name, typed })),
    );
    this.#drawVerdict(machine, findings, examples);
    this.#filter();
    const addressed = this.#addressed();
    this.element.dataset.pane = addressed ? 'details' : 'tree';
    this.#select(addressed ?? findings[0]?.name ?? examples[0]?.name ?? this.#nodes[0]?.id ?? '');
    if (!addressed) this.#searchAddress();
  }

  #drawVerdict(
    machine: ExplainedMachine,
    findings: Item[],
    examples: { name: string; typed: string }[],
  ): void {
    const { headline, counts } = summaryOf(machine);
    const rows = findings.slice(0, MOST_FINDINGS).map(item => h('li', {}, badgeOf(item), linkTo(item.name)));
    if (findings.length > rows.length)
      rows.push(h('li', {}, `The tree marks ${findings.length - rows.length} more.`));
    const tries = examples.map(({ name, typed }) => h('li', {}, linkTo(name, typed.split('/').at(-1))));
    this.#verdict.toggleAttribute('data-good', findings.length === 0);
    this.#verdict.replaceChildren(
      h('p', { class: 'headline' }, headline),
      h('p', {}, counts),
      rows.length > 0
        ? h('ul', { class: 'machine-findings', 'aria-label': 'Not accounted for' }, ...rows)
        : h('ul', { class: 'machine-examples', 'aria-label': 'Examples' }, ...tries),
    );
  }

  #filter(): void {
    const machine = this.#machine!;
    const query = this.#query.value.trim();
    const named = query ? itemsNamed(machine, query) : [];
    const all = [...new Set([...named, ...search(machine, query)])];
    const own = all.filter(item => item.verdict !== 'image' || named.includes(item));
    this.#matches = this.#withImage.checked || own.length === 0 ? all : own;
    const more = all.length - this.#matches.length;
    const found = all.length === 1 ? '1 match' : `${this.#matches.length} matches`;
    setText(this.#found, query ? `${found}${more > 0 ? `, ${more} more in the image` : ''}` : '');
    const shown = new Set(this.#matches);
    this.#nodes = treeOf(machine.items.filter(item => shown.has(item)));
    this.#tree.show(this.#nodes, query !== '');
    if (!query) return;
    const best = named[0] ?? this.#matches.find(({ name }) => name.includes(query)) ?? this.#matches[0];
    if (best) this.#select(best.name);
    else
      this.#details.replaceChildren(
        this.#back,
        h('p', { class: 'machine-purpose' }, `Nothing among ${count(machine.items.length, 'item')} matches.`),
      );
  }

  #leaveSearch(event: KeyboardEvent): void {
    if ((event.key !== 'Enter' && event.key !== 'ArrowDown') || this.#matches.length === 0) return;
    event.preventDefault();
    if (event.key === 'Enter') this.#choose(this.#selected, true);
    else this.#tree.element.focus();
  }

  /** The id that the address names, if this machine has it. */
  #addressed(): string | undefined {
    const machine = this.#machine;
    if (!machine || location.hash.length < 2) return undefined;
    const exact = machine.items.find(({ name }) => hashOf(name) === location.hash);
    const typed = typedInAddress();
    return (
      exact?.name ?? pathTo(treeOf(machine.items), typed).at(-1)?.id ?? itemsNamed(machine, typed)[0]?.name
    );
  }

  /** What the address names isn't an item, so the search says what comes near, or that nothing does. */
  #searchAddress(): void {
    const typed = typedInAddress();
    if (!typed || !this.#machine || document.getElementById(typed)) return;
    this.#query.value = typed.replace(/^port /i, ':');
    this.element.dataset.pane = 'tree';
    this.#filter();
  }

  #choose(id: string, opens: boolean): void {
    history[opens && location.hash !== hashOf(id) ? 'pushState' : 'replaceState'](null, '', hashOf(id));
    this.#select(id);
    if (opens && !this.#hasBothPanes()) this.#showDetails();
  }

  #open(id: string | undefined): void {
    if (id === undefined) return void (location.hash === '' ? this.#showTree() : this.#searchAddress());
    this.#select(id);
    this.#showDetails();
  }

  #select(id: string): void {
    // A link may lead to something that the search or the filter hides.
    for (const widen of [() => (this.#query.value = ''), () => (this.#withImage.checked = true)]) {
      if (pathTo(this.#nodes, id).length > 0) break;
      widen();
      this.#filter();
    }
    const node = pathTo(this.#nodes, id).at(-1);
    if (!node) return;
    this.#selected = id;
    this.#tree.select(id);
    const words = this.#query.value.toLowerCase().split(/\s+/).filter(Boolean);
    this.#details.replaceChildren(this.#back, ...detailsOf(node, this.#machine!, this.#base, words));
    this.#details.setAttribute('aria-label', `Details of ${printable(id)}`);
  }

  #hasBothPanes(): boolean {
    return this.#details.checkVisibility() && this.#tree.element.checkVisibility();
  }

  #showDetails(): void {
    this.element.dataset.pane = 'details';
    this.#details.querySelector('h2')?.focus({ preventScroll: true });
    const { top } = this.#details.getBoundingClientRect();
    if (top < 0 || top > innerHeight / 2) this.#details.scrollIntoView();
  }

  #showTree(): void {
    this.element.dataset.pane = 'tree';
    this.#tree.select(this.#selected);
    this.#tree.element.focus();
  }
}
