/**
 * A restored etcd calls nodes Ready and pods Running because its copy says so. A kubelet that has just restarted renews its
 * lease before it has read its pods, and until then refuses `kubectl exec` and `kubectl logs`.
 */
import { join } from 'node:path';
import { execaSync } from 'execa';
import { z } from 'zod';
import { KfsError } from '../../../base/errors.ts';
import { loadPlan } from '../../plan/load.ts';
import type { StatePaths } from '../../state.ts';

const PATIENCE_MS = 120_000;
const PAUSE_MS = 1000;

const podList = z.object({
  items: z
    .array(z.object({ metadata: z.object({ uid: z.string(), namespace: z.string(), name: z.string() }) }))
    .nullable(),
});

/** Blocks until each node's kubelet lists the pods that the API gives it. */
export function awaitKubelets(
  paths: StatePaths,
  tell: (line: string) => void,
  patienceMs = PATIENCE_MS,
): void {
  const deadline = performance.now() + patienceMs;
  for (const { name } of loadPlan(paths.plan).machines.filter(({ roles }) => roles.includes('node'))) {
    let fault = faultOf(paths, name);
    if (fault) tell(`waiting for the kubelet of ${name}: ${fault}`);
    for (; fault; fault = faultOf(paths, name)) {
      if (performance.now() > deadline)
        throw new KfsError(
          'step-failed',
          `etcd is restored, but the kubelet of ${name} isn't ready: ${fault}`,
          {
            next: `don't restore again. Read journalctl --unit=kubelet on ${name}`,
          },
        );
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, PAUSE_MS);
    }
  }
}

function faultOf(paths: StatePaths, node: string): string | undefined {
  const get = (path: string) =>
    execaSync(join(paths.bin, 'kubectl'), ['get', '--raw', path, '--request-timeout=20s'], { reject: false });
  const given = get(`/api/v1/pods?fieldSelector=spec.nodeName=${node}`);
  const known = get(`/api/v1/nodes/${node}/proxy/pods`);
  const failure = [given, known].find(({ failed }) => failed);
  if (failure) return failure.stderr || "kubectl didn't answer";
  const uids = new Set(podsIn(known.stdout).map(({ uid }) => uid));
  const missing = podsIn(given.stdout).find(({ uid }) => !uids.has(uid));
  return missing && `it doesn't know the pod ${missing.namespace}/${missing.name}`;
}

const podsIn = (listing: string) =>
  (podList.parse(JSON.parse(listing)).items ?? []).map(({ metadata }) => metadata);
