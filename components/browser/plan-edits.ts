/** The form's changes as edits of the file: pure, in order, with only the last word on each field. */
import type { PlanEdit, PlanValue } from '../../runner/protocol/messages.ts';

export type Fields = { [key: string]: PlanValue };
export type Path = (string | number)[];

export function valueAt(fields: PlanValue | undefined, path: Path): PlanValue | undefined {
  let at: PlanValue | undefined = fields;
  for (const step of path) {
    if (at === null || typeof at !== 'object') return undefined;
    at = (at as Record<string | number, PlanValue>)[step];
  }
  return at;
}

/** A new word on the field that was edited last replaces the old one; else it is added. */
export function withEdit(edits: PlanEdit[], edit: PlanEdit): PlanEdit[] {
  const last = edits.at(-1);
  const same = last && JSON.stringify(last.path) === JSON.stringify(edit.path) && isField(last);
  return [...(same ? edits.slice(0, -1) : edits), edit];
}

/** Not the adding or removing of an item, after which the same path means another thing. */
const isField = ({ path }: PlanEdit): boolean => typeof path.at(-1) === 'string';

/** What is typed into one line for a list: words between blanks and commas. Nothing means no field. */
export function listOf(text: string): string[] | null {
  const words = text.split(/[\s,]+/).filter(Boolean);
  return words.length > 0 ? words : null;
}

/** What the form calls a field. A component in `versions` keeps its own spelling. */
export function labelOf(path: Path): string {
  const name = String(path.at(-1));
  if (path[0] === 'versions' && path.length > 1) return COMPONENTS[name] ?? name.replaceAll('_', '-');
  if (path.join('.') === 'applications.public.domain') return 'Public domain';
  return LABELS[name] ?? name.charAt(0).toUpperCase() + name.slice(1).replaceAll('_', ' ');
}

const LABELS: Record<string, string> = {
  dns: 'DNS servers',
  time: 'Time servers',
  devices: 'Other devices',
  mac: 'MAC address',
  api: 'The Kubernetes API',
  ssh: 'SSH login',
  network: 'Your network',
  backup: 'Backups',
  pods: 'Addresses for pods',
  services: 'Addresses for Services',
  door: 'Gateway address',
  disk: 'System disk',
  data: 'Data disks',
  workstation: 'This workstation',
  key: 'Private key',
  config: 'Extra ssh_config',
  public: 'Public certificates',
  provider: 'DNS provider',
  metrics: 'Metrics and logs',
  gibibytes: 'Size in GiB',
  gitops: 'GitOps',
  hostKey: 'Host key',
};

const COMPONENTS: Record<string, string> = {
  kubernetes: 'Kubernetes',
  cni: 'CNI plugins',
  coredns: 'CoreDNS',
  registry: 'Image registry',
  csi_rbd: 'CSI driver for RBD',
  csi_sidecars: 'CSI sidecars',
  helm: 'Helm',
  metallb: 'MetalLB',
  traefik: 'Traefik',
  cloudnative_pg: 'CloudNativePG',
  victoria_metrics: 'VictoriaMetrics',
  victoria_logs: 'VictoriaLogs',
  node_exporter: 'node_exporter',
  flux: 'Flux',
  go: 'Go',
};
