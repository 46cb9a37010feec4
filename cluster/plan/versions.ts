/**
 * The versions that this edition of the book is written for and tested with, by component. A plan may pin
 * another version of a component, never another component. `KFS_VERSION_<COMPONENT>` comes from here.
 */
export const VERSIONS = {
  kubernetes: '1.37.3',
  etcd: '3.7.4',
  containerd: '2.4.3',
  cni: '1.9.1',
  coredns: '1.15.0',
  registry: '3.1.2',
  crane: '0.22.1',
  local_path_provisioner: '0.0.37',
  metrics_server: '0.9.1',
  kube_network_policies: '0.8.0',
  csi_rbd: '1.0.0',
  csi_sidecars: '6.4.1',
  keepalived: '2.3.3',
  helm: '4.3.2',
  metallb: '0.16.2',
  traefik: '3.8.3',
  lego: '5.10.3',
  cloudnative_pg: '1.30.2',
  victoria_metrics: '1.151.0',
  victoria_logs: '1.52.2',
  node_exporter: '1.9.0',
  kube_state_metrics: '2.20.0',
  flux: '1.10.3',
  age: '1.2.1',
  go: '1.26.12',
} as const;

export type Component = keyof typeof VERSIONS;

export const COMPONENTS = Object.keys(VERSIONS) as Component[];
