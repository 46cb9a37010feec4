/** Anchors (`&worker`) and aliases (`*worker`) in a YAML text. */
import { type Alias, type Document, isMap, isPair, isSeq, type Node, visit } from 'yaml';
import { aliasTargets } from '../../base/yaml-source.ts';
import { columnOf, endOf, eolOf, flowText, keyOf, startOf } from './yaml-text.ts';

/** Writes out the values that the rest of the text takes from anchors in `leaving`, so that it can be removed. */
export function expandAliasesOf(text: string, document: Document, leaving: Node): string {
  const inside = new Set<Node>();
  visit(leaving, { Node: (_key, node) => void inside.add(node) });
  const targets = aliasTargets(document);
  let expanded = '';
  let copied = 0;
  visit(document, {
    Alias(_key, alias, ancestors) {
      const target = targets.get(alias);
      if (!target || !inside.has(target) || inside.has(alias)) return;
      const [start, written] = expansion(text, alias, ancestors, target.toJS(document));
      expanded += text.slice(copied, start) + written;
      copied = endOf(alias);
    },
  });
  return expanded + text.slice(copied);
}

/** Where the replacement starts, and its text. A merge (`<<: *worker`) becomes the fields that it contributed. */
function expansion(
  text: string,
  alias: Alias,
  ancestors: readonly unknown[],
  value: object,
): [number, string] {
  const inList = isSeq(ancestors.at(-1));
  const [map, pair] = ancestors.slice(inList ? -3 : -2);
  if (!isMap(map) || !isPair(pair) || keyOf(pair) !== '<<') return [startOf(alias), flowText(value)];
  const own = map.items.map(keyOf);
  const fields = Object.entries(value).filter(([key]) => !own.includes(key));
  if (inList || fields.length === 0) return [startOf(alias), flowText(Object.fromEntries(fields))];
  const separator = map.flow ? ', ' : eolOf(text) + ' '.repeat(columnOf(text, startOf(pair)));
  return [startOf(pair), fields.map(([key, field]) => `${key}: ${flowText(field)}`).join(separator)];
}
