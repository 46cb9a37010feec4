/** Waits for the workloads of a restored cluster, and then reports on them. */

import { setTimeout as sleep } from 'node:timers/promises';
import { KfsError } from '../../../base/errors.ts';
import type { StatePaths } from '../../../runner/state.ts';
import { bookKubectl } from '../../kubernetes/kubectl.ts';
import type { Output } from '../backup/programs.ts';
import { DATABASES, isWorkload, KINDS, type Outcome, outcomesOf, type Restored } from './report.ts';

/** Longer than the kubelet's longest pause before it starts a container again. */
const PATIENCE_MS = 330_000;
const PAUSE_MS = 10_000;

/** Resolves when all are back, or when no further one has come back for a while. */
export async function awaitWorkloads(
  paths: StatePaths,
  restored: Restored,
  output: Output,
): Promise<Outcome[]> {
  let [fewest, deadline] = [Number.POSITIVE_INFINITY, performance.now() + PATIENCE_MS];
  const { signal } = output;
  const kubectl = bookKubectl(paths, signal);
  const get = (...words: string[]) => kubectl(['get', ...words, '--request-timeout=1m']);
  const list = async () => {
    const known = await get('crd', DATABASES, '--ignore-not-found', '--output=name');
    return get(known ? `${KINDS},${DATABASES}` : KINDS, '--all-namespaces', '--output=json');
  };
  for (; ; await sleep(PAUSE_MS, undefined, signal && { signal }).catch(() => {})) {
    const listed = await list().catch((error: Error) => error);
    if (signal?.aborted)
      throw new KfsError('interrupted', 'you stopped the command', { next: 'for the report, run it again' });
    const outcomes = listed instanceof Error ? undefined : outcomesOf(listed, restored);
    const awaited = outcomes?.filter(one => isWorkload(one) && !one.back && !one.unsaved && !one.excused);
    if (outcomes && (awaited?.length === 0 || performance.now() > deadline)) return outcomes;
    if (performance.now() > deadline)
      throw new KfsError('step-failed', `the API doesn't respond: ${(listed as Error).message}`, {
        next: 'kfs health',
      });
    if (!awaited || awaited.length >= fewest) continue;
    [fewest, deadline] = [awaited.length, performance.now() + PATIENCE_MS];
    output.tell(`waiting for ${awaited.map(({ name }) => name).join(', ')}`);
  }
}
