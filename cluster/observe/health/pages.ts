/** Where the book deals with each kind of trouble. A test follows every link. */
import { link } from './alert-kind.ts';
import type { BookLink } from './model.ts';

export const PAGES = {
  status: link('Check all services', 'one-machine/base-snapshots', 'check-all-services'),
  machine: link('Install the machine', 'one-machine/os-config'),
  drills: { title: 'High availability drills', path: 'many-machines/scale-out-drills/' },
  replace: link('Replace a machine', 'living-with-it/parts', 'replace-a-machine'),
  joining: link('Zero-touch PXE installation', 'many-machines/zero-touch', 'if-the-machine-doesnt-join'),
  renew: link('Renewing certificates', 'living-with-it/renewal'),
  backup: { title: 'Back up the keys', path: 'one-machine/trust-backup/' },
  firewall: link('The firewall', 'one-machine/os-depth', 'the-firewall'),
  etcd: link('Bootstrap etcd', 'one-machine/etcd'),
  base: link('Base services', 'one-machine/base-services'),
  containers: link('runc and containerd', 'one-machine/base-containers'),
  registry: link('The image registry', 'one-machine/base-registry'),
  snapshots: link('Scheduled etcd snapshots', 'one-machine/base-snapshots'),
  ceph: link('OSDs and pools', 'one-machine/ceph-disks'),
  control: link('Control plane', 'one-machine/control-plane'),
  approver: link('Node TLS bootstrapping', 'one-machine/node-joining'),
  routes: link('The pod network and CNI', 'one-machine/node-pod-network'),
  kubelet: link('The kubelet', 'one-machine/node-kubelet'),
  pods: { title: "Why doesn't my pod run?", path: 'one-machine/proof-debugging/' },
  exercises: { title: 'Exercises: etcd', path: 'one-machine/etcd-exercises/' },
  images: link('Move the registry to Ceph', 'one-machine/storage-database', 'move-the-registry-to-ceph'),
  volumes: link('Monitor volume usage', 'one-machine/storage-volumes', 'monitor-volume-usage'),
  trash: link('A trash for volumes', 'one-machine/storage-trash'),
  address: link('A virtual IP for the API', 'many-machines/scale-out-address'),
  suspended: link('Suspend Flux', 'living-with-it/gitops-changes', 'suspend-flux'),
} satisfies Record<string, BookLink>;
