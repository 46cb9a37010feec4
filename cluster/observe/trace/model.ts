/** What `kfs trace` and the page *How Kubernetes works* show. THE BROWSER IMPORTS THIS FILE: types only. */

export type Lane =
  | 'You'
  | 'etcd'
  | 'API server'
  | 'Controllers'
  | 'Scheduler'
  | 'kubelet'
  | 'containerd'
  | 'kube-proxy'
  | 'CoreDNS'
  | 'Your pod';

export interface Trace {
  outcome: 'running' | 'responded' | 'halted';
  headline: string;
  namespace: string;
  events: TraceEvent[];
  /** What limits the timeline: several clocks, and evidence that is missing or unreadable. */
  notes: string[];
}

export interface TraceEvent {
  id: string;
  /**
   * `explained`: it must have happened, but left no evidence. `stopped` and `started`: the component's service.
   * `halted`: the trace ends, because this component didn't act.
   */
  kind: 'observed' | 'explained' | 'stopped' | 'started' | 'halted';
  /** The component that acts. */
  lane: Lane;
  /** The component that it calls. */
  to?: Lane;
  /** The id of the event that caused it. */
  after?: string;
  /** Nobody called the component. It learned of the cause by watching the API. */
  watched?: true;
  title: string;
  /** May hold `code` in backticks. */
  text: string;
  /** Milliseconds since the first event that has a time. Absent if the evidence has none. */
  ms?: number;
  evidence?: Quote;
  change?: ObjectChange;
  /** One of the four objects in a few words, from this event on. */
  summary?: { of: 'Deployment' | 'ReplicaSet' | 'Pod' | 'Service'; text: string };
  /** The step of the book that built the component. */
  step: string;
}

export interface Quote {
  /** `audit log`, `nft monitor`. */
  source: string;
  machine?: string;
  line: string;
  /** The start and end of each part of the line that matters, in order. */
  marks: [number, number][];
}

export interface ObjectChange {
  kind: string;
  name: string;
  /** etcd's revision, which the API calls `resourceVersion`. */
  revision: string;
  fields: { path: string; before?: string; after?: string }[];
}

/** The runner's latest trace. */
export interface LiveTrace {
  /** Whether the reader has come far enough in the book. */
  hasCluster: boolean;
  isRunning: boolean;
  trace?: Trace;
  failure?: { message: string; next?: string };
  /** What it has left behind, and how to remove it. */
  leftover?: string;
}
