/**
 * Makes an element's children equal to freshly made ones, and keeps every node that can stay. So focus, selection, and
 * scroll position survive an update, and only what is new is animated. Listeners aren't copied.
 */

const keyOf = (node: Node): string =>
  node instanceof HTMLElement ? `${node.tagName} ${node.className} ${node.dataset.key ?? ''}` : node.nodeName;

export function morph(parent: Element, wanted: Node[]): void {
  const spare = Map.groupBy([...parent.childNodes], keyOf);
  const nodes = wanted.map(node => update(spare.get(keyOf(node))?.shift(), node));
  for (const left of spare.values()) for (const node of left) node.remove();
  for (const [at, node] of nodes.entries()) {
    const there = parent.childNodes[at] ?? null;
    if (there !== node) parent.insertBefore(node, there);
  }
}

function update(old: Node | undefined, fresh: Node): Node {
  if (!old) return fresh;
  if (old.isEqualNode(fresh)) return old;
  if (old instanceof Element && fresh instanceof Element) {
    for (const name of old.getAttributeNames()) if (!fresh.hasAttribute(name)) old.removeAttribute(name);
    for (const { name, value } of fresh.attributes)
      if (old.getAttribute(name) !== value) old.setAttribute(name, value);
    morph(old, [...fresh.childNodes]);
  } else old.nodeValue = fresh.nodeValue;
  return old;
}
