/** Keeps asking a cluster, from its construction until `stop`. `now` answers at once, with whatever has come so far. */
import type { Cell } from '../../../runner/events.ts';
import type { Machine } from '../../../runner/machine/machine.ts';
import type { StatePaths } from '../../../runner/state.ts';
import type { LabState } from '../../in-lab/messages.ts';
import { labStates } from '../../in-lab/switches.ts';
import type { Plan, Role } from '../../plan/plan.ts';
import { askingAny } from './any-machine.ts';
import { assess, awaited } from './assess.ts';
import { askCeph, CEPH_LIMIT_MS, type Ceph } from './ceph.ts';
import { API_LIMIT_MS, askKubernetes, type Kubernetes } from './kubernetes.ts';
import { watchMachine } from './machine-watch.ts';
import { stateOf } from './machines.ts';
import type { Health, PodName, PodReport } from './model.ts';
import { askPod } from './pod-report.ts';
import { hasRested, keepReading, LONGEST_REST_MS, type Reading } from './reading.ts';
import { isUnplugged, type MachineSeen, type Seen } from './seen.ts';
import { Timeline } from './timeline.ts';
import { lacksBackups } from './unsaved.ts';
import { readWorkstation, type Workstation } from './workstation.ts';

const WORKSTATION_MS = 5000;
const LAB_MS = 400;
const CEPH_MS = 5000;
/** The list of pods grows with the machines, so the pause does, too. */
const apiPauseMs = (machines: number) => Math.min(10_000, 1500 + 200 * machines);

export interface Cluster {
  paths: StatePaths;
  plan(): Plan;
  cells(): Cell[];
  /** The watch closes no connection. */
  machine(name: string): Machine;
  /** For a single report. Answers are renewed only before they would be outdated, because asking slows `kfs-status` down. */
  once?: boolean;
}

export class ClusterWatch {
  readonly #cluster: Cluster;
  readonly #timeline: Timeline;
  readonly #stop = new AbortController();
  readonly #machines = new Map<string, MachineSeen>();
  readonly #workstation: Reading<Workstation>;
  readonly #lab: Reading<Map<string, LabState>>;
  readonly #ceph: Reading<Ceph>;
  readonly #kubernetes: Reading<Kubernetes>;
  /** When the cluster last changed in a way that `kfs-status` may notice. */
  #stirredAt = 0;
  #outline = '';

  /** Reads the state directory first, and throws if that fails. */
  static async start(cluster: Cluster, timeline = new Timeline()): Promise<ClusterWatch> {
    const { paths } = cluster;
    const workstation = await readWorkstation(paths, cluster.plan(), cluster.cells());
    return new ClusterWatch(cluster, timeline, workstation, await labStates(paths, cluster.plan()));
  }

  private constructor(cluster: Cluster, timeline: Timeline, first: Workstation, lab: Map<string, LabState>) {
    const { paths } = cluster;
    const { signal } = this.#stop;
    this.#cluster = cluster;
    this.#timeline = timeline;
    timeline.interrupt();
    const every = <T>(pauseMs: number, value: T, ask: () => Promise<T>) =>
      Object.assign(keepReading({ ask, due: idleMs => idleMs >= pauseMs }, signal), { value });
    this.#workstation = every(cluster.once ? LONGEST_REST_MS : WORKSTATION_MS, first, () =>
      readWorkstation(paths, cluster.plan(), cluster.cells()),
    );
    this.#lab = every(LAB_MS, lab, () => labStates(paths, cluster.plan()));
    this.#ceph = this.#readFromAny(
      () => this.#answering('etcd'),
      (machine, signal) => askCeph(machine, signal),
      { pauseMs: CEPH_MS, limitMs: CEPH_LIMIT_MS },
    );
    this.#kubernetes = this.#readFromAny(
      () => (this.#workstation.value!.hasKubeconfig ? this.#answering('control') : []),
      (machine, signal) =>
        askKubernetes(machine, paths, signal, lacksBackups(cluster.plan(), this.#workstation.value!)),
      { pauseMs: apiPauseMs(cluster.plan().machines.length), limitMs: API_LIMIT_MS },
    );
    this.#watchNewMachines();
  }

  now(): Health {
    this.#watchNewMachines();
    for (const [name, machine] of this.#machines)
      if (isUnplugged(this.#lab.value!.get(name))) machine.goneAt = Date.now();
    const health = assess(this.#seen());
    this.#noteOutline(health);
    return { ...health, changes: this.#timeline.add(health) };
  }

  /** Whether every question has had its answer or has failed, at least once. */
  isSettled({ machines }: Health): boolean {
    const owes = (reading: Reading<unknown>, role: Role) =>
      reading.askedAt === undefined && this.#answering(role).length > 0;
    const owesApi = this.#workstation.value!.hasKubeconfig && owes(this.#kubernetes, 'control');
    return awaited(this.#seen(), machines).length === 0 && !owes(this.#ceph, 'etcd') && !owesApi;
  }

  pod(pod: PodName): Promise<PodReport> {
    const ask = (name: string, signal: AbortSignal) =>
      askPod(this.#cluster.machine(name), this.#cluster.paths, pod, signal);
    return askingAny(
      { candidates: () => this.#answering('control'), ask, limitMs: API_LIMIT_MS },
      this.#stop.signal,
    )();
  }

  stop(): void {
    this.#stop.abort();
  }

  #seen(): Seen {
    return {
      now: Date.now(),
      plan: this.#cluster.plan(),
      workstation: this.#workstation.value!,
      workstationProblem: this.#workstation.problem,
      machines: this.#machines,
      lab: this.#lab.value!,
      ceph: this.#ceph,
      kubernetes: this.#kubernetes,
    };
  }

  #answering(role: Role): string[] {
    const seen = this.#seen();
    const having = seen.plan.machines.filter(({ roles }) => roles.includes(role));
    return having.map(({ name }) => name).filter(name => stateOf(seen, name) === 'answers');
  }

  #readFromAny<T>(
    candidates: () => string[],
    ask: (machine: Machine, signal: AbortSignal) => Promise<T>,
    { pauseMs, limitMs }: { pauseMs: number; limitMs: number },
  ): Reading<T> {
    const { signal } = this.#stop;
    const one = (name: string, signal: AbortSignal) => ask(this.#cluster.machine(name), signal);
    const due = (idleMs: number, reading: Reading<T>) =>
      hasRested(reading, idleMs, this.#cluster.once && !reading.problem ? LONGEST_REST_MS : pauseMs) &&
      candidates().length > 0;
    return keepReading({ ask: askingAny({ candidates, ask: one, limitMs }, signal), due }, signal);
  }

  #watchNewMachines(): void {
    const cluster = this.#cluster;
    for (const { name } of cluster.plan().machines) {
      if (this.#machines.has(name) || !this.#workstation.value!.pinned.has(name)) continue;
      const watched = watchMachine(
        {
          name,
          plan: () => cluster.plan(),
          machine: () => cluster.machine(name),
          lab: () => this.#lab.value!.get(name),
          stirredAt: () => this.#stirredAt,
          once: cluster.once ?? false,
        },
        this.#stop.signal,
      );
      this.#machines.set(name, watched);
    }
  }

  /** The first answers change nothing, so they don't stir. */
  #noteOutline(health: Health): void {
    if (!this.#outline && !this.isSettled(health)) return;
    const states = health.machines.map(({ state, etcd, node }) => [state, etcd, node?.ready]);
    const outline = JSON.stringify([states, this.#ceph.value?.health, !this.#kubernetes.problem]);
    if (this.#outline && outline !== this.#outline) this.#stirredAt = health.at;
    this.#outline = outline;
  }
}
