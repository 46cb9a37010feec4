/**
 * The cluster at one moment, as the page Cluster draws it and `kfs health` prints it. Types only, so that the browser's
 * protocol can name them. Times are milliseconds since the epoch, by the workstation's clock.
 */
import type { LabState } from '../../in-lab/messages.ts';

export interface Health {
  at: number;
  /** The plan's name. */
  name: string;
  network: { subnet: string; router: string; api: string };
  /** `empty`: no machine is installed yet. `asking`: there is no fault so far, but an answer is missing. */
  verdict: 'well' | 'unwell' | 'asking' | 'empty';
  headline: string;
  /** There is no fault, but pods don't work, the API doesn't respond, or an exercise is open. The headline says which. */
  attention?: boolean;
  /** When Ceph and the API last responded. */
  readAt?: { ceph?: number; kubernetes?: number };
  machines: MachineHealth[];
  parts: Part[];
  /** Machines that don't answer, and tests of `kfs-status` that fail. Only these make the cluster unwell. */
  faults: Finding[];
  /** What the details show beyond that. */
  warnings: Finding[];
  /** The cluster's graphs and logs, if it keeps them. */
  history?: SiteLink[];
  /** What has changed while somebody looked, oldest first. */
  changes: Change[];
}

export interface MachineHealth {
  name: string;
  address: string;
  roles: string[];
  /** `planned`: it isn't installed yet, so nobody expects an answer. */
  state: 'answers' | 'silent' | 'asking' | 'planned';
  /** Of a silent machine: its last answer, which is also the age of what it has told about itself. */
  heardAt?: number;
  joining?: true;
  /** For a machine of the lab. */
  lab?: LabState;
  /** By program: `Linux`, `etcd`, `kubelet`. */
  versions: Record<string, string>;
  hasApiAddress?: true;
  /** `no leader`: the member runs, but knows no leader. */
  etcd?: 'leader' | 'follower' | 'learner' | 'no leader' | 'stopped';
  /** As Ceph's monitors see it, so also known while the machine is silent. */
  ceph?: { monitor?: 'in quorum' | 'out of quorum'; disks: Disk[] };
  /** As the API sees it, so also known while the machine is silent. `isOld`: the API repeats a report from before the machine was away. */
  node?: { ready: boolean; status: string; pods: Pod[]; isOld?: true };
  /** The output of `kfs-status`. `isOld`: it's from before the machine was away. */
  status?: { at: number; rows: StatusRow[]; isOld?: true };
}

export interface Disk {
  /** `osd.0`. */
  name: string;
  up: boolean;
}

export interface PodName {
  namespace: string;
  name: string;
}

export interface PodReport {
  /** Oldest first. */
  events: string[];
  logs: { title: string; lines: string[] }[];
}

export interface Pod extends PodName {
  /** As `kubectl get pods` shows it. */
  status: string;
  ready: boolean;
  problem?: { kind: 'crashes' | 'cannot start' | 'unscheduled'; reason: string; restarts: number };
}

export interface StatusRow {
  name: string;
  ok: boolean;
  text: string;
}

export type PartId = 'machines' | 'address' | 'etcd' | 'ceph' | 'kubernetes' | 'certificates' | 'backups';

/** A page of the book. `path` has no slash at its beginning, and may end in an anchor. */
export interface BookLink {
  title: string;
  path: string;
}

/** A web site of the cluster. */
export interface SiteLink {
  title: string;
  url: string;
}

/** One subject of the cluster, in sentences. */
export interface Part {
  id: PartId;
  title: string;
  chapter: BookLink;
  /** `later`: its chapter hasn't built it yet. */
  state: 'ok' | 'attention' | 'asking' | 'later';
  lines: string[];
  /** Set when the lines, and what the machines show of this part, are old. */
  asOf?: number;
}

export interface Finding {
  machine?: string;
  pod?: PodName;
  text: string;
  /** What to do first. Commands stand in backticks. Never contains text from a machine, apart from the name of a test or a pod. */
  next: string;
  cure: BookLink;
}

export interface Change {
  at: number;
  text: string;
  tone: 'bad' | 'good' | 'moved';
}

/** What `kfs health --record` writes. */
export interface Recording {
  format: 1;
  first: Omit<Health, 'changes'>;
  /** Each has only the fields that differ from the moment before. */
  frames: Frame[];
  changes: Change[];
}

export interface Frame extends Partial<Omit<Health, 'machines' | 'changes'>> {
  at: number;
  /** A name stands for a machine that hasn't changed. */
  machines?: (MachineHealth | string)[];
}
