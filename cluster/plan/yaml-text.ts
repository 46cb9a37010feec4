/** Between plain data and YAML text, in the style of `kfs plan init`. Knows nothing of plans. */
import { Document, isScalar, type Node, parseDocument, stringify, visit } from 'yaml';
import { MAX_ALIASES } from '../../base/yaml-source.ts';

export const STYLE = { lineWidth: 0, flowCollectionPadding: false, blockQuote: false };

/** Any data; what cannot be read is nothing. */
export function plainData(text: string): Record<string, unknown> {
  try {
    const data: unknown = parseDocument(text, { merge: true }).toJS({ maxAliasCount: MAX_ALIASES });
    return data && typeof data === 'object' ? (data as Record<string, unknown>) : {};
  } catch {
    return {};
  }
}

/** A list of plain values takes one line. */
export function nodeOf(value: unknown): Node {
  const node: Node = new Document().createNode(value, { aliasDuplicateObjects: false });
  visit(node, {
    Seq(_key, list) {
      list.flow = list.items.every(isScalar);
    },
  });
  return node;
}

/** As it may stand inside `[…]` too. */
export const flowText = (value: unknown): string =>
  stringify([value], { ...STYLE, collectionStyle: 'flow' })
    .trimEnd()
    .slice(1, -1);

export const blockText = (value: unknown): string => stringify(nodeOf(value), STYLE);
