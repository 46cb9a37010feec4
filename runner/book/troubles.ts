/** Reads the rows of a page's table What can go wrong. */
import type { MdastNode } from 'satteri';
import type { Span, Trouble } from './manifest.ts';

export const TROUBLE_ANCHOR = 'what-can-go-wrong';

export type TroubleRow = Pick<Trouble, 'seen' | 'means' | 'todo'>;
type Node = MdastNode & { children?: MdastNode[]; value?: string };

export const rowsOf = (table: Node): TroubleRow[] =>
  (table.children ?? []).slice(1).map((row: Node) => {
    const [seen = [], means = [], todo = []] = (row.children ?? []).map(cell => spansOf(cell));
    return { seen, means, todo };
  });

export function spansOf(node: Node, marks: Omit<Span, 'text'> = {}): Span[] {
  if (node.type === 'inlineCode') return [{ ...marks, text: node.value, code: true }];
  if (!node.children) return [{ ...marks, text: node.value ?? '' }];
  const inner = {
    ...marks,
    ...(node.type === 'link' && { href: node.url }),
    ...(node.type === 'emphasis' && { emphasis: true }),
  };
  return node.children.flatMap((child: Node) => spansOf(child, inner));
}

/** The rows are also shown on other pages, so a link within the page gets the page's address. */
export function troublesOf(rows: TroubleRow[], page: string, title: string): Trouble[] {
  const placed = (spans: Span[]) =>
    spans.map(span => (span.href?.startsWith('#') ? { ...span, href: `/${page}/${span.href}` } : span));
  return rows.map(({ seen, means, todo }, index) => ({
    id: `${page.split('/').at(-1)}-${index + 1}`,
    page,
    title,
    seen: placed(seen),
    means: placed(means),
    todo: placed(todo),
  }));
}
