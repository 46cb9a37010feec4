/**
 * The formats of a plan. The file is the reader's, and older copies of it return from backups, so every reading
 * migrates it in memory. A migration that was released is never changed.
 */

type Data = Record<string, unknown>;

/** Returns the paths of the fields that the next format drops. */
type Migration = (plan: Data) => string[][];

/** What `kfs plan init` of the first edition wrote into every plan. Up to 1.1.0, each number meant "follow the book". */
const REPLACED_SINCE = {
  kubernetes: '1.37.2',
  etcd: '3.7.3',
  containerd: '2.4.2',
  local_path_provisioner: '0.0.30',
  metrics_server: '0.9.0',
  go: '1.26.8',
};
const SAME_UP_TO_1_1 = {
  cni: '1.9.1',
  coredns: '1.15.0',
  registry: '3.1.2',
  crane: '0.22.1',
  kube_network_policies: '0.8.0',
};

function namedIn(plan: Data, numbers: Record<string, string>): string[] {
  const versions = (plan.versions ?? {}) as Data;
  return Object.keys(numbers).filter(name => versions[name] === numbers[name]);
}

/** 1.1.0 asked its readers to delete the replaced numbers, so five may be all that is left of the list. */
export const hasFirstEditionList = (plan: Data): boolean =>
  namedIn(plan, { ...REPLACED_SINCE, ...SAME_UP_TO_1_1 }).length >= 5;

/** A replaced number always goes, because the cluster runs a newer version. Any other single number is a reader's pin. */
const dropFirstEditionVersions: Migration = plan =>
  namedIn(plan, { ...REPLACED_SINCE, ...(hasFirstEditionList(plan) && SAME_UP_TO_1_1) }).map(name => [
    'versions',
    name,
  ]);

/** The first one leads from format 1 to format 2. */
const MIGRATIONS: Migration[] = [dropFirstEditionVersions];

export const PLAN_FORMAT = MIGRATIONS.length + 1;

/** A plan without `format` has format 1. The schema reports any value that isn't a format. */
export function formatOf(plan: unknown): number {
  const format = (plan as Data | null | undefined)?.format;
  return Number.isInteger(format) && (format as number) > 0 ? (format as number) : 1;
}

/** The plan's data in today's format, and the paths of the fields that were dropped. */
export function migratePlan(written: unknown): { data: unknown; dropped: string[][] } {
  if (!written || typeof written !== 'object') return { data: written, dropped: [] };
  let data = written as Data;
  const dropped: string[][] = [];
  for (const migration of MIGRATIONS.slice(formatOf(written) - 1)) {
    const paths = migration(data);
    data = paths.reduce(without, data);
    dropped.push(...paths);
  }
  return { data, dropped };
}

function without(data: Data, [key = '', ...below]: string[]): Data {
  const { [key]: inner, ...others } = data;
  return below.length > 0 ? { ...data, [key]: without(inner as Data, below) } : others;
}
