/** The namespaces that the cluster or the book owns, and what else each may be used for. */

/**
 * `site`: the ingress controller reads all its Secrets. `gitops`: Flux changes its objects. `person`: somebody else
 * runs pods there.
 */
export type Use = 'site' | 'gitops' | 'person';

interface Reserved {
  names: RegExp;
  owner: string;
  permits: Use[];
  /** The row counts only if the plan has this field. */
  when?: 'metrics';
}

/** The first row that matches decides. */
const RESERVED: Reserved[] = [
  { names: /^(kube-.*|default|storage|kfs-people)$/, owner: 'the cluster', permits: [] },
  {
    names: /^kfs-(debugging|first-week|refusals|balancer|token|database|restore)$/,
    owner: "the book's steps",
    permits: [],
  },
  { names: /^(metallb|cnpg|flux|acme)-system$/, owner: 'the cluster', permits: [] },
  { names: /^front-door$/, owner: 'the cluster', permits: ['site'] },
  { names: /^metrics$/, owner: 'the cluster', permits: ['site'], when: 'metrics' },
  {
    names: /^(book|hello|news|metrics|database)$/,
    owner: "the book's steps",
    permits: ['site', 'person'],
  },
  { names: /^(kfs-.*|.*-system)$/, owner: 'the cluster', permits: ['site', 'gitops'] },
];

/** The owner of the namespace, if it doesn't permit this use. */
export function reservedBy(name: string | undefined, use: Use, plan: { metrics?: unknown } = {}) {
  const row = RESERVED.find(({ names, when }) => names.test(name ?? '') && (!when || plan[when]));
  return row?.permits.includes(use) ? undefined : row?.owner;
}
