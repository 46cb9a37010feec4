/** The nodes that our Markdown plugins make: Sätteri renders `hName` as the element and `hProperties` as its attributes. */
export interface PageNode {
  type: string;
  lang?: string;
  meta?: string | null;
  value?: string;
  children?: PageNode[];
  data?: { hName: string; hProperties?: Record<string, string> };
}

export const element = (
  hName: string,
  hProperties: Record<string, string>,
  children: PageNode[],
): PageNode => ({
  type: 'bookElement',
  data: { hName, hProperties },
  children,
});

export const text = (value: string): PageNode => ({ type: 'text', value });
