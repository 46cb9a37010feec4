/** The namespaces that the cluster or the book owns, and what else each may be used for. */
import { FEATURES } from '../features/all.ts';
import type { Reserved, Use } from './feature.ts';
import type { Draft } from './rule.ts';

/** The first row that matches decides. */
const RESERVED: Reserved[] = [
  { names: /^(kube-.*|default|storage|kfs-people)$/, owner: 'the cluster', permits: [] },
  {
    names: /^kfs-(debugging|first-week|refusals|balancer|database|restore)$/,
    owner: "the book's steps",
    permits: [],
  },
  ...FEATURES.flatMap(({ namespaces = [] }) => namespaces),
  { names: /^(book|database)$/, owner: "the book's steps", permits: ['site', 'person'] },
  { names: /^(kfs-.*|.*-system)$/, owner: 'the cluster', permits: ['site', 'gitops'] },
];

/** The owner of the namespace, if it doesn't permit this use. */
export function reservedBy(name: string | undefined, use: Use, plan: Draft = {}) {
  const row = RESERVED.find(({ names, when }) => names.test(name ?? '') && (!when || plan[when]));
  return row?.permits.includes(use) ? undefined : row?.owner;
}
