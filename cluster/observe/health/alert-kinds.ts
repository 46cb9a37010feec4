/** Each test of `kfs-status` and of the alerts: what its failure means, how urgent that is, and the first command. */

import type { BookLink } from './model.ts';
import { PAGES } from './pages.ts';

export interface AlertKind {
  means: string;
  /** Whether the reader may leave it until the morning. */
  canWait: boolean;
  command: string;
  page: BookLink;
}

const log = (...units: string[]) => `sudo journalctl -e ${units.map(unit => `-u ${unit}`).join(' ')}`;
const kind = (canWait: boolean) => (means: string, command: string, page: BookLink) => ({
  means,
  canWait,
  command,
  page,
});
const [urgent, patient] = [kind(false), kind(true)];

/** By the name of the test. */
export const ALERT_KINDS = new Map<string, AlertKind>(
  Object.entries({
    machine: urgent(
      'A machine is off, frozen, or disconnected from the network.',
      'kfs health',
      PAGES.alerts,
    ),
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
    sites: patient(
      "The sites' certificate expires soon, because nothing has switched to the next one.",
      'kubectl get cronjobs,pods --namespace=front-door',
      PAGES.door,
    ),
    acme: patient(
      "The sites' public certificate is missing, or its renewal is overdue. Their private names still work.",
      'kubectl logs --namespace=acme-system --selector=app=lego',
      PAGES.acme,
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
    backup: patient('The last backup has failed, or is old or damaged.', log('kfs-backup'), PAGES.backups),
    unsaved: patient("A PVC isn't in the backup.", 'kfs backup claims', PAGES.backups),
    pods: patient(
      "A pod crashes or isn't ready, so its application may be down.",
      'kubectl get pods --all-namespaces',
      PAGES.alerts,
    ),
    databases: urgent(
      'A database lacks an instance, so its commits may wait, or its operator is down.',
      'kubectl get clusters.postgresql.cnpg.io --all-namespaces',
      PAGES.databases,
    ),
    quotas: patient('A shared volume is nearly full.', 'kubectl get pvc --all-namespaces', PAGES.alerts),
    metrics: patient("The machine's metrics don't reach their server.", log('vmagent'), PAGES.metrics),
    logs: patient(
      "The machine's journal doesn't reach its server.",
      'kubectl get pods --namespace=metrics',
      PAGES.logs,
    ),
    gitops: patient(
      "Flux can't fetch your repository, or can't deploy its newest commit.",
      'kubectl get gitrepositories,kustomizations,helmreleases --all-namespaces',
      PAGES.gitops,
    ),
    card: patient(
      'The network interface has hung. If that happens again, add another network card.',
      'sudo journalctl -e -p warning _TRANSPORT=kernel',
      PAGES.smart,
    ),
    smart: urgent(
      "SMART predicts that a disk will fail, or can't be read.",
      'sudo smartctl --scan-open',
      PAGES.smart,
    ),
    updates: patient(
      'The operating system lacks two months of security updates.',
      'kfs image build --fresh && kfs upgrade --os',
      PAGES.alerts,
    ),
  }),
);

export const runsOnWorkstation = (command: string): boolean => /^(kubectl|kfs) /.test(command);
