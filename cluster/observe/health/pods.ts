/** Pods that don't work, and why. */

import { z } from 'zod';
import { plain } from '../../../base/plain-line.ts';
import { count } from '../../../base/words.ts';
import type { Finding, MachineHealth, Pod } from './model.ts';
import { PAGES } from './pages.ts';

const MOST_NAMED = 5;
/** A container that fails after a longer time, as in a shutdown, isn't in a crash loop. */
const SHORT_MS = 120_000;

const why = z.object({ reason: z.string().default(''), message: z.string().default('') });
const ending = why.extend({
  exitCode: z.number(),
  startedAt: z.string().nullish(),
  finishedAt: z.string().nullish(),
});
const state = z.object({ waiting: why.optional(), terminated: ending.optional() }).default({});
const containers = z
  .array(z.object({ name: z.string(), restartCount: z.number(), state, lastState: state }))
  .default([]);
export const podStatus = z
  .object({
    conditions: z.array(why.extend({ type: z.string(), status: z.string() })).default([]),
    initContainerStatuses: containers,
    containerStatuses: containers,
  })
  .prefault({});

/** `cell` reads a column of `kubectl get pods`, whose times are by the cluster's clock. */
export function problemOf(status: unknown, cell: (column: string) => string): Pod['problem'] {
  const { data } = podStatus.safeParse(status);
  if (!data || cell('Status') === 'Terminating') return undefined;
  const all = [...data.initContainerStatuses, ...data.containerStatuses];
  const found = (kind: 'crashes' | 'cannot start' | 'unscheduled', ...parts: string[]) => ({
    kind,
    reason: plain(parts.filter(Boolean).join(': ')).replace(/\.$/, ''),
    restarts: all.reduce((sum, { restartCount }) => sum + restartCount, 0),
  });
  const unscheduled = data.conditions.find(
    ({ type, status }) => type === 'PodScheduled' && status === 'False',
  );
  if (unscheduled) return found('unscheduled', unscheduled.message || unscheduled.reason);
  for (const { state, lastState } of all) {
    const { waiting, terminated } = state;
    const end = terminated ?? lastState.terminated;
    const isBrief = Date.parse(end?.finishedAt ?? '') - Date.parse(end?.startedAt ?? '') < SHORT_MS;
    // Between two crashes, a container runs and is ready.
    const isRecent = terminated !== undefined || /\(\d+s ago\)/.test(cell('Restarts'));
    if (
      waiting?.reason === 'CrashLoopBackOff' ||
      (isBrief && isRecent && end?.exitCode !== 0 && end?.reason !== 'Unknown')
    )
      return found('crashes', end ? `${end.reason}, exit code ${end.exitCode}` : 'CrashLoopBackOff');
    if (waiting && /Err|BackOff|Invalid/.test(waiting.reason))
      return found('cannot start', waiting.reason, waiting.message);
  }
  const hasNeverRun = all.every(({ restartCount }) => restartCount === 0);
  const isStuck = cell('Status') === 'ContainerCreating' && hasNeverRun && !/^\d+s$/.test(cell('Age'));
  return isStuck ? found('cannot start', 'ContainerCreating') : undefined;
}

const EXAMPLES = /^(book|hello|news|database|balancer|restore-trial)$/;
const rank = ({ problem, ready, namespace }: Pod): number =>
  problem ? 0 : !ready ? 1 : EXAMPLES.test(namespace) ? 3 : 2;

/** Unhealthy pods first, and the book's examples last. */
export const byUrgency = (a: Pod, b: Pod): number => rank(a) - rank(b);

export const POD_VERBS = {
  crashes: 'keeps crashing',
  'cannot start': 'can’t start',
  unscheduled: 'can’t be scheduled',
};

/** The pods that aren't well, without those whose machine is the cause. */
export const ailingPods = (pods: (Pod & { node?: string })[], machines: MachineHealth[]): Pod[] =>
  pods
    .filter(({ ready, problem, status }) => (problem || !ready) && status !== 'Terminating')
    .filter(({ node }) => !machines.some(({ name, state }) => name === node && state !== 'answers'))
    .sort(byUrgency);

export const podFindings = (pods: Pod[]): Finding[] =>
  pods.slice(0, MOST_NAMED).flatMap(({ namespace, name, problem }) => {
    // The command is pasted into a shell.
    if (!problem || !/^[a-z0-9.-]+$/.test(namespace + name)) return [];
    const restarts = problem.restarts > 0 ? ` (${count(problem.restarts, 'restart')})` : '';
    const look = problem.kind === 'crashes' ? `logs ${name} --all-containers` : `describe pod ${name}`;
    return {
      pod: { namespace, name },
      text: `The pod ${namespace}/${name} ${POD_VERBS[problem.kind]}: ${problem.reason}${restarts}`,
      next: `On the workstation, run \`kubectl --namespace ${namespace} ${look}\`.`,
      cure: PAGES.pods,
    };
  });
