/** Nodes and pods, as `kubectl get` would list them. */

import { z } from 'zod';
import { plain, plainText } from '../../../base/plain-line.ts';
import type { Machine } from '../../../runner/machine/machine.ts';
import type { StatePaths } from '../../../runner/state.ts';
import { getTable } from '../../kubernetes/api.ts';
import { irreplaceableNodes } from './capacity.ts';
import type { Pod } from './model.ts';
import { problemOf } from './pods.ts';

export const API_LIMIT_MS = 8000;

interface Claim {
  namespace: string;
  name: string;
  /** Its label `kfs/backup`. */
  backup?: unknown;
}

export interface Kubernetes {
  /** `bootId` is that of the kubelet's last report. */
  nodes: {
    name: string;
    ready: boolean;
    status: string;
    versions: Record<string, string>;
    bootId?: string;
  }[];
  /** Without those that have ended. `node` is absent while a pod waits for one. */
  pods: (Pod & { node?: string })[];
  /** The nodes whose pods wouldn't fit on the others. Undefined if the answer doesn't tell. */
  irreplaceable: string[] | undefined;
  /** Only if they were asked for. */
  claims?: Claim[];
}

const table = z.object({
  columnDefinitions: z.array(z.object({ name: z.string() })),
  rows: z
    .array(
      z.object({
        cells: z.array(z.unknown()),
        conditions: z.array(z.object({ type: z.string() })).optional(),
        object: z.looseObject({
          metadata: z.looseObject({
            name: plainText,
            namespace: plainText.default(''),
            labels: z.record(z.string(), z.unknown()).optional(),
          }),
        }),
      }),
    )
    .nullable(),
});

const nodeStatus = z.object({ nodeInfo: z.object({ bootID: z.string() }) });

export async function askKubernetes(
  machine: Machine,
  paths: StatePaths,
  signal: AbortSignal,
  withClaims = false,
): Promise<Kubernetes> {
  const list = (kind: string) => getTable(machine, paths, `/api/v1/${kind}?includeObject=Object`, signal);
  const [nodes, pods, claims] = await Promise.all([
    list('nodes'),
    list('pods'),
    withClaims && list('persistentvolumeclaims'),
  ]);
  return { ...parseKubernetes(nodes, pods), ...(withClaims && { claims: parseClaims(claims) }) };
}

export const parseClaims = (claims: unknown): Claim[] =>
  rowsOf(claims).map(({ namespace, name, object }) => ({
    namespace,
    name,
    backup: object.metadata.labels?.['kfs/backup'],
  }));

export function parseKubernetes(nodes: unknown, pods: unknown): Kubernetes {
  const [nodeRows, podRows] = [rowsOf(nodes), rowsOf(pods).filter(({ hasEnded }) => !hasEnded)];
  return {
    irreplaceable: irreplaceableNodes(
      nodeRows.map(({ object }) => object),
      podRows.map(({ object }) => object),
    ),
    nodes: nodeRows.map(({ name, cell, object }) => {
      const bootId = nodeStatus.safeParse(object.status).data?.nodeInfo.bootID;
      const [runtime, version] = cell('Container-Runtime').split('://');
      return {
        name,
        ready: cell('Status').split(',').includes('Ready'),
        status: cell('Status'),
        versions: { kubelet: cell('Version'), ...(runtime && version && { [runtime]: version }) },
        ...(bootId && { bootId }),
      };
    }),
    pods: podRows.map(({ name, namespace, cell, object }) => ({
      namespace,
      name,
      status: cell('Status'),
      ready: cell('Status') === 'Running' && /^(\d+)\/\1$/.test(cell('Ready')),
      ...withProblem(problemOf(object.status, cell)),
      ...(cell('Node') !== '<none>' && { node: cell('Node') }),
    })),
  };
}

const withProblem = (problem: Pod['problem']) => problem && { problem };

export function rowsOf(answer: unknown) {
  const { columnDefinitions, rows } = table.parse(answer);
  const columns = columnDefinitions.map(({ name }) => name);
  return (rows ?? []).map(({ cells, conditions, object }) => ({
    object,
    name: object.metadata.name,
    namespace: object.metadata.namespace,
    hasEnded: conditions?.some(({ type }) => type === 'Completed') ?? false,
    cell: (column: string) => plain(String(cells[columns.indexOf(column)] ?? '')),
  }));
}
