/** One pod's events and last log lines, as `kubectl events` and `kubectl logs` would show them. */

import { z } from 'zod';
import { plain } from '../../../base/plain-line.ts';
import type { Machine } from '../../../runner/machine/machine.ts';
import type { StatePaths } from '../../../runner/state.ts';
import { getObject, getTable, getText } from '../../kubernetes/api.ts';
import { rowsOf } from './kubernetes.ts';
import type { PodName, PodReport } from './model.ts';
import { podStatus } from './pods.ts';

const LINES = 20;
const MOST_BYTES = 64 * 1024;

export async function askPod(
  machine: Machine,
  paths: StatePaths,
  { namespace, name }: PodName,
  signal: AbortSignal,
): Promise<PodReport> {
  const below = `/api/v1/namespaces/${namespace}`;
  const text = (path: string) => getText(machine, paths, `${below}/pods/${name}${path}`, signal);
  const fieldSelector = `involvedObject.kind=Pod,involvedObject.name=${name}`;
  const [pod, events] = await Promise.all([
    getObject(machine, paths, `${below}/pods/${name}`, signal),
    getTable(machine, paths, `${below}/events?${new URLSearchParams({ fieldSelector })}`, signal),
  ]);
  const { initContainerStatuses, containerStatuses } = z.object({ status: podStatus }).parse(pod).status;
  // A container that waits has only the log of its last run, and one that has never run has none.
  const having = [...initContainerStatuses, ...containerStatuses].filter(
    ({ state, lastState }) => !state.waiting || lastState.terminated,
  );
  const logs = having.map(async ({ name: container, state }) => {
    const query = {
      container,
      tailLines: `${LINES}`,
      limitBytes: `${MOST_BYTES}`,
      previous: `${state.waiting !== undefined}`,
    };
    const log = await text(`/log?${new URLSearchParams(query)}`).catch(
      (error: Error) => `No log: ${error.message}`,
    );
    return { title: `Log of ${plain(container)}`, lines: log.trimEnd().split('\n').map(plain) };
  });
  return {
    events: rowsOf(events)
      .slice(-LINES)
      .map(({ cell }) => `${cell('Last Seen')} ago, ${cell('Reason')}: ${cell('Message')}`),
    logs: await Promise.all(logs),
  };
}
