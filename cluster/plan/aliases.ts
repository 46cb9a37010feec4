/** Anchors (`&worker`) and aliases (`*worker`) in a YAML document. */

import { type Document, isMap, isPair, isScalar, isSeq, type Node, visit } from 'yaml';
import { aliasTargets } from '../../base/yaml-source.ts';
import { nodeOf } from './yaml-text.ts';

/** Writes out the values that the rest of the document takes from anchors in `leaving`, so that it can be removed. */
export function expandAliasesOf(document: Document, leaving: Node): void {
  const inside = new Set<Node>();
  visit(leaving, { Node: (_key, node) => void inside.add(node) });
  const targets = aliasTargets(document);
  visit(document, {
    Alias(_key, alias, ancestors) {
      const target = targets.get(alias);
      if (!target || !inside.has(target) || inside.has(alias)) return undefined;
      const node = nodeOf(target.toJS(document));
      // A merge (`<<: *worker`) keeps only the fields that it contributed.
      const [map, pair] = ancestors.slice(isSeq(ancestors.at(-1)) ? -3 : -2);
      const isMerge = isPair(pair) && isScalar(pair.key) && typeof pair.key.value === 'symbol';
      if (isMerge && isMap(map) && isMap(node)) node.items = node.items.filter(({ key }) => !map.has(key));
      const { comment, commentBefore, range } = alias;
      return Object.assign(node, { flow: true, comment, commentBefore, range });
    },
  });
}
