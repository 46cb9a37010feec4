/** The plan's fields as the form reads and names them. Pure. */
import type { PlanValue } from '../../cluster/services/messages.ts';

export type Path = (string | number)[];

export function valueAt(fields: PlanValue | undefined, path: Path): PlanValue | undefined {
  let at: PlanValue | undefined = fields;
  for (const step of path) {
    if (at === null || typeof at !== 'object') return undefined;
    at = (at as Record<string | number, PlanValue>)[step];
  }
  return at;
}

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
