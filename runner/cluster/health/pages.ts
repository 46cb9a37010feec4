/** Where the book deals with each kind of trouble. A test follows every link. */
import type { BookLink } from './model.ts';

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
