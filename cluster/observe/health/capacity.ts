/**
 * Whether the pods of a failed node would fit on the others, by their requests. Affinities and node selectors aren't
 * evaluated, and a tainted node takes no pods, whatever they tolerate.
 */

import { z } from 'zod';
import { plainText } from '../../../base/plain-line.ts';
import { quantity } from '../../kubernetes/quantity.ts';

/** By resource, such as `cpu`, `memory`, and `pods`. */
const amounts = z.record(z.string(), quantity);
type Amounts = z.infer<typeof amounts>;

const resources = z.object({ requests: amounts.optional() }).optional();
const container = z.object({ resources, restartPolicy: z.string().optional() });

const podSchema = z.object({
  metadata: z.object({ ownerReferences: z.array(z.object({ kind: z.string() })).default([]) }),
  spec: z.object({
    nodeName: z.string().optional(),
    containers: z.array(container),
    initContainers: z.array(container).default([]),
    overhead: amounts.default({}),
    resources,
  }),
});

const nodeSchema = z.object({
  metadata: z.object({ name: plainText }),
  spec: z.object({
    unschedulable: z.boolean().optional(),
    taints: z.array(z.object({ effect: z.string() })).default([]),
  }),
  status: z.object({ allocatable: amounts }),
});

type Pod = z.infer<typeof podSchema>;
type Node = z.infer<typeof nodeSchema>;

/** The nodes whose pods wouldn't fit on the others. Undefined if an object lacks what the answer needs. */
export function irreplaceableNodes(nodeObjects: unknown[], podObjects: unknown[]): string[] | undefined {
  const nodes = z.array(nodeSchema).safeParse(nodeObjects).data;
  const pods = z.array(podSchema).safeParse(podObjects).data;
  if (!nodes || !pods) return undefined;
  const byNode = Map.groupBy(pods, ({ spec }) => spec.nodeName);
  const podsOn = ({ metadata }: Node) => byNode.get(metadata.name) ?? [];
  const targets = nodes.filter(takesPods).map(node => ({
    node,
    free: podsOn(node).map(requestsOf).reduce(minus, node.status.allocatable),
  }));
  const isReplaceable = (failed: Node) =>
    fit(
      podsOn(failed).filter(moves).map(requestsOf),
      targets.filter(({ node }) => node !== failed).map(({ free }) => free),
    );
  return nodes.filter(node => !isReplaceable(node)).map(({ metadata }) => metadata.name);
}

/** A node that isn't ready has a taint, too. */
const takesPods = ({ spec }: Node): boolean =>
  !spec.unschedulable && spec.taints.every(({ effect }) => effect === 'PreferNoSchedule');

/** Nothing creates a bare pod, a static pod, or a DaemonSet's pod on another node. */
const moves = ({ metadata }: Pod): boolean =>
  metadata.ownerReferences.some(({ kind }) => kind !== 'DaemonSet' && kind !== 'Node');

/** As the scheduler counts: sidecars run beside the containers, and the other init containers before them. */
function requestsOf({ spec }: Pod): Amounts {
  let sidecars: Amounts = {};
  let starting: Amounts = {};
  for (const { resources, restartPolicy } of spec.initContainers) {
    const needed = plus(sidecars, resources?.requests ?? {});
    starting = larger(starting, needed);
    if (restartPolicy === 'Always') sidecars = needed;
  }
  const running = spec.containers.map(({ resources }) => resources?.requests ?? {}).reduce(plus, sidecars);
  return plus({ ...larger(starting, running), ...spec.resources?.requests, pods: 1000 }, spec.overhead);
}

/** Places the largest pod first, each on the node with the most free memory that has room for it. */
function fit(pods: Amounts[], nodes: Amounts[]): boolean {
  const bySize = (a: Amounts, b: Amounts) => (b.memory ?? 0) - (a.memory ?? 0) || (b.cpu ?? 0) - (a.cpu ?? 0);
  for (const pod of pods.sort(bySize)) {
    const hasRoom = (free: Amounts) =>
      Object.entries(pod).every(([name, amount]) => amount === 0 || amount <= (free[name] ?? 0));
    const index = nodes.sort(bySize).findIndex(hasRoom);
    if (index < 0) return false;
    nodes[index] = minus(nodes[index]!, pod);
  }
  return true;
}

const combining =
  (combine: (a: number, b: number) => number) =>
  (a: Amounts, b: Amounts): Amounts =>
    Object.fromEntries(Object.keys({ ...a, ...b }).map(name => [name, combine(a[name] ?? 0, b[name] ?? 0)]));
const plus = combining((a, b) => a + b);
const minus = combining((a, b) => a - b);
const larger = combining(Math.max);
