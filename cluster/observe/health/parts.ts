/** The subjects of a cluster in the order in which the book builds them, each with its chapter. */
import { STEPS } from '../../known-steps.ts';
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

interface Subject {
  id: PartId;
  title: string;
  chapter: BookLink;
  /** Once this step is proven, the part is missed if it shows no sign of life. */
  step: string;
  summary: Summarize;
}

const SUMMARIES = { address, backups, ceph, certificates, etcd, kubernetes, machines };

/** While one of these tests of `kfs-status` fails, its part isn't healthy, whatever the part itself reports. */
const TESTS: Partial<Record<PartId, string[]>> = {
  etcd: ['etcd'],
  ceph: ['ceph'],
  kubernetes: ['control', 'node', 'pods'],
  certificates: ['certificates'],
};

const subject = (id: PartId, title: string, chapter: string, page: string, step: string): Subject => ({
  ...{ id, title, step, summary: SUMMARIES[id] },
  chapter: { title: chapter, path: `one-machine/${page}/` },
});

export const SUBJECTS: Subject[] = [
  subject('certificates', 'Certificates', 'Certificate authorities', 'roots-of-trust', STEPS.health.keys),
  subject('backups', 'Backups', 'Back up the keys', 'trust-backup', STEPS.health.keys),
  subject('machines', 'Machines', 'The operating system', 'operating-system', STEPS.health.machines),
  subject('etcd', 'etcd', 'Bootstrap etcd', 'etcd', STEPS.health.etcd),
  subject('address', 'Virtual IP', 'Base services', 'base-services', STEPS.health.address),
  subject('ceph', 'Ceph', 'Ceph', 'ceph', STEPS.health.ceph),
  subject('kubernetes', 'Nodes and pods', 'Control plane', 'control-plane', STEPS.health.kubernetes),
];

export const partsOf = (seen: Seen, all: MachineHealth[]): Part[] =>
  SUBJECTS.map(({ id, title, chapter, step, summary }) => {
    const { exists, ...said } = summary(seen, all);
    const failing = all.flatMap(({ name, status }) =>
      (status?.isOld ? [] : (status?.rows ?? []))
        .filter(row => !row.ok && TESTS[id]?.includes(row.name))
        .map(row => `The test ${row.name} fails on ${name}.`),
    );
    if (said.state === 'ok' && failing[0])
      Object.assign(said, { state: 'attention', lines: [failing[0], ...said.lines] });
    const isBuilt = exists || seen.workstation.built.has(step);
    return { id, title, chapter, ...(isBuilt ? said : { state: 'later', lines: [] }) };
  });
