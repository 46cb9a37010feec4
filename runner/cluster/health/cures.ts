/** For each kind of trouble: what to do first, and where the book deals with it. A test follows every link. */
import type { BookLink, Finding } from './model.ts';
import { ITSELF } from './status.ts';

export type Cure = Pick<Finding, 'next' | 'cure'>;

const WRONG = 'what-can-go-wrong';
const link = (title: string, page: string, anchor = WRONG): BookLink => ({
  title,
  path: `${page}/#${anchor}`,
});

export const PAGES = {
  status: link('Check all services', 'one-machine/base-snapshots', 'check-all-services'),
  machine: link('The config', 'one-machine/os-config'),
  drills: { title: 'Switch one off', path: 'many-machines/scale-out-drills/' },
  replace: link('Replace a machine', 'living-with-it/parts', 'replace-a-machine'),
  joining: link('Zero touch', 'many-machines/zero-touch', 'if-the-machine-doesnt-join'),
  renew: link('Renewing certificates', 'living-with-it/renewal'),
  backup: { title: 'The backup', path: 'one-machine/trust-backup/' },
  firewall: link('The firewall', 'one-machine/os-refusals', 'the-firewall'),
  etcd: link('etcd', 'one-machine/etcd'),
  base: link('Base services', 'one-machine/base-services'),
  containers: link('A container, by hand', 'one-machine/base-containers'),
  registry: link('The registry', 'one-machine/base-registry'),
  snapshots: link('Snapshots of etcd', 'one-machine/base-snapshots'),
  ceph: link('Ceph’s disks', 'one-machine/ceph-disks'),
  control: link('Control plane', 'one-machine/control-plane'),
  approver: link('How a node joins', 'one-machine/node-joining'),
  kubelet: link('The kubelet', 'one-machine/node-kubelet'),
  images: link('Move the registry to Ceph', 'one-machine/storage-database', 'move-the-registry-to-ceph'),
  volumes: link('How full are they?', 'one-machine/storage-volumes', 'how-full-are-they'),
  address: link('An address that moves', 'many-machines/scale-out-address'),
  backups: link('Every night', 'living-with-it/backups-nightly'),
  alerts: link('Alerts', 'living-with-it/alerts'),
  smart: link('Alerts', 'living-with-it/alerts', 'more-tests'),
} satisfies Record<string, BookLink>;

const log = (...units: string[]) => `sudo journalctl -e ${units.map(unit => `-u ${unit}`).join(' ')}`;

/** By the name of the test in `kfs-status`: the command that shows more, and the page. */
const TESTS = new Map<string, [string, BookLink]>([
  [ITSELF, ['sudo kfs-status', PAGES.status]],
  ['units', ['systemctl --failed', PAGES.status]],
  ['disks', ['df --local --human-readable', PAGES.snapshots]],
  ['time', ['chronyc sources', PAGES.base]],
  ['names', ['cat /etc/hosts', PAGES.base]],
  ['firewall', ['systemctl status nftables', PAGES.firewall]],
  ['etcd', [log('etcd'), PAGES.etcd]],
  ['snapshots', [log('etcd-snapshot'), PAGES.snapshots]],
  ['containerd', [log('containerd'), PAGES.containers]],
  ['registry', [log('registry'), PAGES.registry]],
  ['ceph', ['sudo ceph health detail', PAGES.ceph]],
  ['control', [log('kube-apiserver', 'kube-controller-manager', 'kube-scheduler'), PAGES.control]],
  ['node', [log('kubelet', 'kube-proxy'), PAGES.kubelet]],
  ['approver', [log('node-approver'), PAGES.approver]],
  ['images', ['systemctl status var-lib-registry.mount', PAGES.images]],
  ['volumes', ['sudo df --type=ext4 --human-readable', PAGES.volumes]],
  ['claimed', ['sudo ceph df', PAGES.volumes]],
  ['backup', [log('kfs-backup'), PAGES.backups]],
  ['unsaved', [log('kfs-backup'), PAGES.backups]],
  ['pods', ['kubectl get pods --all-namespaces', PAGES.alerts]],
  ['quotas', ['kubectl get pvc --all-namespaces', PAGES.alerts]],
  ['smart', ['sudo smartctl --scan', PAGES.smart]],
]);

export const RENEW: Cure = { next: 'On the workstation, run `kfs renew`.', cure: PAGES.renew };

/** A test that the reader or a later edition has added is traced. Its name must be fit for a command that is pasted. */
export function cureOfTest(name: string, machine: string): Cure {
  if (name === 'certificates') return RENEW;
  const trace = /^[\w.-]+$/.test(name) ? `sudo sh -eux /etc/kfs/status.d/${name}.sh` : 'sudo kfs-status';
  const [command, cure] = TESTS.get(name) ?? [trace, PAGES.status];
  return {
    next: `On ${command.startsWith('kubectl') ? 'the workstation' : machine}, run \`${command}\`.`,
    cure,
  };
}
