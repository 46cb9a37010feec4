/** One trace of the reader's cluster: prepares, applies, collects the evidence, and cleans up. */

import { existsSync, readFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { KfsError } from '../../../base/errors.ts';
import { until } from '../../../base/until.ts';
import type { Lock, Machine } from '../../../runner/machine/machine.ts';
import type { StatePaths } from '../../../runner/state.ts';
import { Api, apiFailure } from '../../kubernetes/api.ts';
import { kubeconfigFile } from '../../kubernetes/identity.ts';
import { bookKubectl, hasKubectl } from '../../kubernetes/kubectl.ts';
import { nthAddress } from '../../plan/addresses.ts';
import { ofLab, type Plan, type PlannedMachine, subjectsOf } from '../../plan/plan.ts';
import type { Evidence, Line } from './evidence.ts';
import { Facts } from './facts.ts';
import {
  createNamespace,
  furnishNamespace,
  newNamespace,
  removeAbandoned,
  removeNamespace,
} from './namespace.ts';
import { Observer, overSsh } from './observer.ts';
import { ENDPOINT_READY, responseOf, ruleOf } from './stages.ts';
import { hostOf, manifestOf, NAME } from './workload.ts';

export const USUAL_TIMEOUT_MS = 60_000;

const UNITS = {
  control: ['kube-controller-manager.service', 'kube-scheduler.service'],
  node: ['kubelet.service', 'containerd.service', 'kube-proxy.service'],
};
/** What the lab can stop, and the field that the pod has when it's this component's turn. */
export const STOPPABLE = {
  scheduler: { role: 'control', unit: 'kube-scheduler.service', turn: 'kind' },
  kubelet: { role: 'node', unit: 'kubelet.service', turn: 'spec.nodeName' },
} as const;
const WATCHED = {
  '/api/v1': ['pods', 'services', 'events'],
  '/apis/apps/v1': ['deployments', 'replicasets'],
  '/apis/discovery.k8s.io/v1': ['endpointslices'],
};

const LOOK_MS = 100;
/** How long the pod waits for a stopped component. */
const HOLD_MS = 5000;
/** The machine starts a stopped service by itself after this time. A node counts as failed after 50 s. */
const STOP_SECONDS = 35;
/** If kube-proxy's rule doesn't show up in this time, the request is tried anyway. */
const RULE_MS = 3000;
/** For lines that are still on their way. */
const LATE_MS = 500;

export interface TracedCluster {
  paths: StatePaths;
  plan: Plan;
  /** The trace closes no connection. */
  machine(name: string): Machine;
}

export interface TraceOptions {
  /** Counts from the apply. */
  timeoutMs: number;
  stop?: keyof typeof STOPPABLE | undefined;
}

export const canTrace = (paths: StatePaths): boolean =>
  existsSync(kubeconfigFile(paths)) && hasKubectl(paths);

export class TraceRun {
  /** After `run`: what the trace has left behind, and how to remove it. */
  leftover: string | undefined;
  readonly #cluster: TracedCluster;
  readonly #options: TraceOptions;
  readonly #evidence: Evidence;
  readonly #observers = new Map<string, Observer>();
  readonly #locks: Lock[] = [];
  #facts: Facts | undefined;

  constructor(cluster: TracedCluster, options: TraceOptions) {
    const { paths, plan } = cluster;
    if (options.stop && !ofLab(plan))
      throw new KfsError('refused', 'only the lab stops services, and your plan has real machines', {
        next: 'run kfs trace without --stop, or watch the recordings on the page How Kubernetes works',
      });
    if (!canTrace(paths))
      throw new KfsError('refused', 'there is no cluster to trace yet', {
        next: 'follow the book through the chapter Node, or run kfs run --route see-it-work',
      });
    this.#cluster = cluster;
    this.#options = options;
    this.#evidence = {
      namespace: newNamespace(),
      control: subjectsOf(plan, 'control'),
      hasEnded: false,
      lines: [],
    };
  }

  /** What has been collected so far. */
  evidence(): Evidence {
    return this.#now().own();
  }

  async run(interrupt: AbortSignal): Promise<void> {
    const over = new AbortController();
    const signal = AbortSignal.any([interrupt, over.signal]);
    const { namespace } = this.#evidence;
    const api = await this.#openApi(signal);
    try {
      await createNamespace(api, namespace);
      const lost = () => over.abort(apiFailure('the connection to the API server ended during the trace'));
      await orAbort(this.#prepare(api, lost, signal), signal);
      await this.#apply(signal);
      await this.#follow(signal);
      this.#evidence.hasEnded = true;
    } catch (error) {
      throw signal.aborted ? signal.reason : error;
    } finally {
      over.abort();
      await Promise.all([this.#remove(api), ...[...this.#observers.values()].map(each => each.close())]);
      await Promise.allSettled(this.#locks.map(lock => lock.release()));
    }
  }

  #now(): Facts {
    this.#facts ??= new Facts(this.#evidence);
    return this.#facts;
  }

  readonly #heard = (line: Line): void => {
    if (this.#evidence.hasEnded) return;
    this.#evidence.lines.push(line);
    this.#facts = undefined;
  };

  #openApi(signal?: AbortSignal): Promise<Api> {
    const { machine, paths } = this.#cluster;
    return Api.open(this.#evidence.control.map(machine), paths, signal);
  }

  async #prepare(api: Api, lost: () => void, signal: AbortSignal): Promise<void> {
    const { namespace } = this.#evidence;
    const { plan, paths, machine } = this.#cluster;
    const pinned = readFileSync(paths.knownHosts, 'utf8').split(/[\s,]/);
    const machines = plan.machines.filter(({ name }) => pinned.includes(name));
    // A step that runs now may count on the service.
    if (this.#options.stop)
      for (const { name } of machines) this.#locks.push(await machine(name).lock('kfs trace --stop', signal));
    signal.throwIfAborted();
    const watches = Object.entries(WATCHED).flatMap(([group, resources]) =>
      resources.map(resource => `${group}/namespaces/${namespace}/${resource}`),
    );
    await Promise.all([
      ...machines.map(planned => this.#observe(planned)),
      ...watches.map(path => api.watch(path, text => this.#heard({ source: 'watch', text }), lost, signal)),
      furnishNamespace(api, namespace, signal),
      removeAbandoned(api, signal),
    ]);
  }

  #observe({ name, roles }: PlannedMachine): Promise<void> {
    const stop = this.#options.stop && STOPPABLE[this.#options.stop];
    const settings = {
      namespace: this.#evidence.namespace,
      roles,
      units: (['control', 'node'] as const).flatMap(role => (roles.includes(role) ? UNITS[role] : [])),
      auditLog: '/var/log/kubernetes/audit.log',
      seconds: Math.ceil(this.#options.timeoutMs / 1000) + 120,
      ...(stop && roles.includes(stop.role) && { stop: stop.unit, stopSeconds: STOP_SECONDS }),
    };
    const observer = new Observer(name, overSsh(name, this.#cluster.paths.sshConfig), settings, this.#heard);
    this.#observers.set(name, observer);
    return observer.ready;
  }

  async #apply(signal: AbortSignal): Promise<void> {
    const { paths, plan } = this.#cluster;
    const argv = [
      'apply',
      `--namespace=${this.#evidence.namespace}`,
      '--filename=-',
      '--request-timeout=30s',
    ];
    // It isn't killed: the script would leave its child and its forwarded port behind. In a deleted namespace, it can create nothing.
    const text = await orAbort(bookKubectl(paths)(argv, manifestOf(plan.domain)), signal);
    this.#heard({ source: 'kubectl', text });
  }

  async #follow(signal: AbortSignal): Promise<void> {
    const { namespace } = this.#evidence;
    const { stop, timeoutMs } = this.#options;
    const limit = AbortSignal.timeout(timeoutMs);
    const waitFor = (holds: (facts: Facts) => unknown, timeout = Number.POSITIVE_INFINITY) =>
      until(() => holds(this.#now()) || limit.aborted, { timeout, pause: LOOK_MS, signal });
    if (stop) {
      await waitFor(facts => facts.version('Pod', STOPPABLE[stop].turn));
      await waitFor(() => false, HOLD_MS);
      for (const observer of this.#observers.values()) void observer.ask('resume');
    }
    await waitFor(facts => facts.version('EndpointSlice', ENDPOINT_READY, 'true'));
    await waitFor(ruleOf, RULE_MS);
    // Only root on the pod's own node gets past the namespace's policy.
    const client = this.#observers.get(this.#now().node ?? '');
    while (client?.isAlive && !limit.aborted && !responseOf(this.#now())) {
      await orAbort(
        client.ask('request', hostOf(namespace), nthAddress(this.#cluster.plan.services, 10)),
        signal,
      );
      await waitFor(responseOf, LATE_MS);
    }
    const member = subjectsOf(this.#cluster.plan, 'etcd')
      .map(name => this.#observers.get(name))
      .find(observer => observer?.isAlive);
    const key = `/registry/deployments/${namespace}/${NAME}`;
    await orAbort(Promise.all([member?.ask('etcd', key), delay(LATE_MS)]), signal);
  }

  async #remove(api: Api): Promise<void> {
    const { namespace } = this.#evidence;
    const removeWith = (one: Api) => removeNamespace(one, namespace).finally(() => one.close());
    try {
      await removeWith(api).catch(async () => removeWith(await this.#openApi()));
    } catch {
      this.leftover = `The trace couldn't delete its namespace. When the API server responds again, run \`kubectl delete namespace ${namespace}\`.`;
    }
  }
}

/** Stops waiting at the signal. The work itself goes on. */
function orAbort<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    if (signal.aborted) reject(signal.reason);
    signal.addEventListener('abort', () => reject(signal.reason), { once: true });
    work.then(resolve, reject);
  });
}
