/** Each test of `kfs-status`. Those of an optional chapter are in its module. */

import { FEATURES } from '../../features/all.ts';
import { type AlertKind, log, patient, urgent } from './alert-kind.ts';
import { PAGES } from './pages.ts';

const KINDS = {
  units: patient('A service has failed.', 'systemctl --failed', PAGES.status),
  disks: urgent('A partition is nearly full.', 'df --local --human-readable', PAGES.snapshots),
  time: patient("The clock isn't synchronized with a time server.", 'chronyc sources', PAGES.base),
  names: urgent("The machine can't resolve the cluster's names.", 'cat /etc/hosts', PAGES.base),
  firewall: urgent("The firewall isn't loaded.", 'systemctl status nftables', PAGES.firewall),
  certificates: patient(
    'A certificate expires soon. If it has already expired, renew it now. Otherwise, this is an early warning.',
    'kfs renew',
    PAGES.renew,
  ),
  etcd: urgent('An etcd member is unhealthy, or has lost quorum.', log('etcd'), PAGES.etcd),
  snapshots: patient('etcd has no recent snapshot.', log('etcd-snapshot'), PAGES.snapshots),
  containerd: urgent("The machine can't start containers.", log('containerd'), PAGES.containers),
  registry: urgent("The machine's registry serves no images.", log('registry'), PAGES.registry),
  ceph: urgent(
    'Ceph is missing a daemon or a replica, or is filling up.',
    'sudo ceph health detail',
    PAGES.ceph,
  ),
  control: urgent(
    'The API server, the controller manager, or the scheduler is unhealthy.',
    log('kube-apiserver', 'kube-controller-manager', 'kube-scheduler'),
    PAGES.control,
  ),
  node: urgent('The kubelet or kube-proxy is unhealthy.', log('kubelet', 'kube-proxy'), PAGES.kubelet),
  routes: urgent("The node may lack routes to other nodes' pods.", log('pod-routes'), PAGES.routes),
  approver: patient("Nodes can't get new certificates.", log('node-approver'), PAGES.approver),
  images: urgent(
    "The registry can't reach its images on Ceph.",
    'systemctl status var-lib-registry.mount',
    PAGES.images,
  ),
  volumes: urgent(
    'A block volume is nearly full or read-only, or Ceph has locked the node out of it.',
    'sudo df --type=ext4 --human-readable',
    PAGES.volumes,
  ),
  trash: patient("Deleted volumes aren't purged, so they can fill Ceph.", log('kfs-trash'), PAGES.trash),
  claimed: patient('Your PVCs request more space than Ceph has.', 'sudo ceph df', PAGES.volumes),
};

/** By the name of the test. */
export const ALERT_KINDS = new Map<string, AlertKind>(
  [KINDS, ...FEATURES.map(({ alerts = {} }) => alerts)].flatMap(kinds => Object.entries(kinds)),
);

export const runsOnWorkstation = (command: string): boolean => /^(kubectl|kfs) /.test(command);
