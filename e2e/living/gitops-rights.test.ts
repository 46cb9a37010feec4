/** What Flux may change and delete, with a real API server. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { check, run, withApi } from './door.ts';

const OBJECTS = `---
{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: data },
  spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }
${['Retain', 'Delete']
  .map(
    whenDeleted => `---
{ apiVersion: apps/v1, kind: StatefulSet, metadata: { name: ${whenDeleted.toLowerCase()} }, spec: {
  persistentVolumeClaimRetentionPolicy: { whenDeleted: ${whenDeleted} }, selector: { matchLabels: { a: b } },
  template: { metadata: { labels: { a: b } }, spec: { containers: [{ name: a, image: a }] } } } }`,
  )
  .join('\n')}`;

test("Flux deletes no data, changes nothing of the book's, and loses a namespace that leaves the plan", async () => {
  const seen =
    await withApi(`"$KUBERNETES/kube-controller-manager" --kubeconfig="$KUBECONFIG" --leader-elect=false --secure-port=0 \\
  --controllers=clusterrole-aggregation > /dev/null 2>&1 &
export KFS_GITOPS_NAMESPACES='feeds former'
${run('gitops-rights')}${check('gitops-rights')}
KFS_GITOPS_NAMESPACES=feeds
${run('gitops-rights')}
flux() { kubectl --as="system:serviceaccount:\${home:-flux-system}:flux" --namespace=feeds "$@"; }
try() { said=$(flux "$@" 2>&1) && echo allowed >&3 || say grep -o -e 'deletes no data' -e belongs -e cannot <<< "$said"; }
flux create --filename=- <<< '${OBJECTS}'
try delete pvc data
home=feeds try delete pvc --all
try delete statefulset delete
try delete statefulset retain
try label pvc data changed=yes
try create serviceaccount mine
try label serviceaccount flux changed=yes
try delete namespace feeds
try delete rolebinding flux
try create configmap a --namespace=flux-system
try create configmap a --namespace=former
kubectl delete pvc data --namespace=feeds --wait=false`);
  assert.deepEqual(seen, [
    ...Array(3).fill('deletes no data'),
    ...Array(3).fill('allowed'),
    'belongs',
    ...Array(4).fill('cannot'),
  ]);
});
