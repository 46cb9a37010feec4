/** A machine's items as a tree: its directories, then its ports, units, and processes. */
import { type Item, isAccountedFor } from '../../../cluster/observe/explain/model/model.ts';

export interface TreeNode {
  /** An item's name, a directory's path, or the name of a group. */
  id: string;
  label: string;
  item?: Item;
  children: TreeNode[];
  /** The items at or below it, and how many of them the book can't account for. */
  count: number;
  findings: number;
}

const GROUPS = { port: 'Ports', unit: 'Units', process: 'Processes' } as const;

const CONTAINER_ID = /([0-9a-f]{8})[0-9a-f]{56}/;

export function treeOf(items: Item[]): TreeNode[] {
  const files = items.filter(({ kind }) => kind === 'file');
  const groups = Object.entries(GROUPS).map(([kind, label]) =>
    branch(
      label,
      label,
      items
        .filter(item => item.kind === kind)
        .map(item => leaf(item, item.name.replace(CONTAINER_ID, '$1…'))),
    ),
  );
  return [...entriesOf('', files).map(node => ({ ...node, label: `/${node.label}` })), ...groups].filter(
    ({ count }) => count > 0,
  );
}

const leaf = (item: Item, label: string): TreeNode => ({
  id: item.name,
  label,
  item,
  children: [],
  count: 1,
  findings: isAccountedFor(item) ? 0 : 1,
});

const branch = (id: string, label: string, children: TreeNode[]): TreeNode => ({
  id,
  label,
  children,
  count: children.reduce((sum, { count }) => sum + count, 0),
  findings: children.reduce((sum, { findings }) => sum + findings, 0),
});

/** Directories come first. One that holds nothing but another directory shares a row with it. */
function entriesOf(directory: string, files: Item[]): TreeNode[] {
  const rest = ({ name }: Item) => name.slice(directory.length + 1);
  const deeper = files.filter(file => rest(file).includes('/'));
  const directories = [...Map.groupBy(deeper, file => rest(file).split('/')[0]!)].map(([name, inside]) => {
    const children = entriesOf(`${directory}/${name}`, inside);
    const [only] = children;
    return children.length === 1 && only && !only.item
      ? { ...only, label: `${name}/${only.label}` }
      : branch(`${directory}/${name}`, name, children);
  });
  return [
    ...directories,
    ...files.filter(file => !rest(file).includes('/')).map(file => leaf(file, rest(file))),
  ];
}

/** The nodes from the top down to the one with this id, or none. */
export function pathTo(nodes: TreeNode[], id: string): TreeNode[] {
  for (const node of nodes) {
    if (node.id === id) return [node];
    const below = pathTo(node.children, id);
    if (below.length > 0) return [node, ...below];
  }
  return [];
}
