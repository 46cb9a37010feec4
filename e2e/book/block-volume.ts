/** Whether a node can keep a pod's data on a volume of the class `block`. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { execa } from 'execa';
import { loadPlan } from '../../cluster/plan/load.ts';
import { statePaths } from '../../runner/state.ts';
import type { Counts } from '../harness/suite.ts';
import { holds } from './trial.ts';

const objects = (node: string, domain: string): string => `
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: on-${node} }
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: block
  resources: { requests: { storage: 256Mi } }
---
apiVersion: v1
kind: Pod
metadata: { name: on-${node} }
spec:
  restartPolicy: Never
  nodeSelector: { kubernetes.io/hostname: ${node} }
  securityContext: { runAsNonRoot: true, fsGroup: 1000, seccompProfile: { type: RuntimeDefault } }
  containers:
    - name: writer
      image: registry.${domain}:5000/toolbox:1.37.0
      command: [sh, -ec, "grep ' /data ' /proc/mounts; echo line >> /data/lines; wc -l < /data/lines"]
      securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
      volumeMounts: [{ name: data, mountPath: /data }]
  volumes: [{ name: data, persistentVolumeClaim: { claimName: on-${node} } }]`;

/** Two pods, one after the other, each add a line. */
export async function usesBlockVolume(state: string, node: string, signal: AbortSignal): Promise<Counts> {
  const paths = statePaths(state);
  const kubectl = (args: string[], input = '') =>
    execa(join(paths.bin, 'kubectl'), ['--namespace=book', ...args], { input, cancelSignal: signal });
  const pod = `pod/on-${node}`;
  const trial = async () => {
    for (const lines of [1, 2]) {
      await kubectl(['apply', '--filename=-'], objects(node, loadPlan(paths.plan).domain));
      await kubectl(['wait', pod, '--for=jsonpath={.status.phase}=Succeeded', '--timeout=15m']);
      assert.match((await kubectl(['logs', pod])).stdout, new RegExp(`^/dev/rbd\\d+ .*\\n${lines}$`));
      await kubectl(['delete', pod]);
    }
    return [];
  };
  return holds(`a pod on ${node} keeps its data on a block volume`, signal, trial);
}
