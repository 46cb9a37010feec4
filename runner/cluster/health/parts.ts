/** The subjects of a cluster in the order in which the book builds them, each with its chapter. */
import type { BookLink, MachineHealth, Part, PartId } from './model.ts';
import type { Seen } from './seen.ts';
import {
  address,
  backups,
  ceph,
  certificates,
  etcd,
  kubernetes,
  machines,
  type Summarize,
} from './summaries.ts';
import { INSTALL_STEP } from './workstation.ts';

interface Subject {
  id: PartId;
  title: string;
  chapter: BookLink;
  /** Once this step is proven, the part is missed if it shows no sign of life. */
  step: string;
  summary: Summarize;
}

const SUMMARIES = { address, backups, ceph, certificates, etcd, kubernetes, machines };

const subject = (id: PartId, title: string, chapter: string, page: string, step: string): Subject => ({
  ...{ id, title, step, summary: SUMMARIES[id] },
  chapter: { title: chapter, path: `one-machine/${page}/` },
});

export const SUBJECTS: Subject[] = [
  subject('certificates', 'Certificates', 'Certificate authorities', 'roots-of-trust', 'trust-backup'),
  subject('backups', 'Backups', 'Back up the keys', 'trust-backup', 'trust-backup'),
  subject('machines', 'Machines', 'The operating system', 'operating-system', INSTALL_STEP),
  subject('etcd', 'etcd', 'Bootstrap etcd', 'etcd', 'etcd-start'),
  subject('address', 'Virtual IP', 'Base services', 'base-services', 'base-api-address'),
  subject('ceph', 'Ceph', 'Ceph', 'ceph', 'ceph-monitor'),
  subject('kubernetes', 'Nodes and pods', 'Control plane', 'control-plane', 'control-kubeconfig'),
];

export const partsOf = (seen: Seen, all: MachineHealth[]): Part[] =>
  SUBJECTS.map(({ id, title, chapter, step, summary }) => {
    const { exists, ...said } = summary(seen, all);
    const isBuilt = exists || seen.workstation.built.has(step);
    return { id, title, chapter, ...(isBuilt ? said : { state: 'later', lines: [] }) };
  });
