/** Whether a node can keep a pod's data on a volume of the class `block`. */
import assert from 'node:assert/strict';
import type { BookLab } from './book-lab.ts';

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
export async function usesBlockVolume(lab: BookLab, node: string): Promise<void> {
  const kubectl = (args: string[], input = '') =>
    lab.program('kubectl', ['--namespace=book', ...args], input);
  const pod = `pod/on-${node}`;
  for (const lines of [1, 2]) {
    await kubectl(['apply', '--filename=-'], objects(node, lab.plan.domain));
    await kubectl(['wait', pod, '--for=jsonpath={.status.phase}=Succeeded', '--timeout=15m']);
    assert.match(await kubectl(['logs', pod]), new RegExp(`^/dev/rbd\\d+ .*\\n${lines}$`));
    await kubectl(['delete', pod]);
  }
}
