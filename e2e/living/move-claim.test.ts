/** The book's `move-claim` with a real API server and its controllers. The provisioner and the pod are stand-ins. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { API_ENV, API_SERVER } from './api-server.ts';
import { onMachine, steps } from './machine.ts';

/** Of the calls to kubectl, the one with the number in `kill-at` fails. The pod ends as `phase` says. */
const CLUSTER = `${API_SERVER}
k create -n storage configmap provisioner --from-literal=pod='image: here/toolbox:1' >&2
stand_in provision '"$KUBERNETES/kubectl" create -f - >&2 <<< "---
{ apiVersion: v1, kind: PersistentVolume, metadata: { name: $3 },
  spec: { storageClassName: $4, accessModes: [ReadWriteOnce], capacity: { storage: 8Mi },
    persistentVolumeReclaimPolicy: Delete, hostPath: { path: /run/test/$3 }, claimRef: { namespace: $1, name: $2 } } }"
  "$KUBERNETES/kubectl" wait -n "$1" "pvc/$2" --for=jsonpath={.status.phase}=Bound >&2'
stand_in sleep :
stand_in kubectl 'echo >> calls; test "$(wc -l < calls)" != "$(cat kill-at)" || exit 1
  [[ "$2 $3" = "get pod" ]] || exec "$KUBERNETES/kubectl" "$@"
  provision storage "$4" "new-$(cat round)" block || true; cat phase'
${steps('storage-move-command')}
begin() {
  echo "$1" > round; echo "$1" > kill-at; echo "$2" > phase; : > calls
  k delete pvc -n home --all >&2
  k create -n home -f - >&2 <<< '---
{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: data, labels: { app: photos } },
  spec: { storageClassName: shared, accessModes: [ReadWriteOnce], resources: { requests: { storage: 8Mi } } } }'
  provision home data "old-$1" shared
}
result() {
  k get -n home pvc/data "pv/old-$1" "pv/new-$1" -o json | jq -r '.items |
    [.[0].spec.volumeName, .[0].metadata.labels.app, .[1, 2].spec.persistentVolumeReclaimPolicy] | join(" ")'
  k get pvc,pod,configmap -n storage -o name | sed /provisioner/d
}
`;

test('after a failure of any call, the same command finishes the move, and the old volume stays', async () => {
  const seen = await onMachine(
    `${CLUSTER}
for round in $(seq 99); do
  begin "$round" Succeeded
  move-claim home data >&2 || move-claim home data >&2
  result "$round"
  test "$(wc -l < calls)" -ge "$round" || break
done`,
    API_ENV,
  );
  assert.ok(seen.length > 20);
  assert.deepEqual(
    seen,
    seen.map((_, index) => `new-${index + 1} photos Retain Delete`),
  );
});

test('after a copy that has failed, the claim has its old volume again', async () => {
  const seen = await onMachine(
    `${CLUSTER}\nbegin 0 Failed\nmove-claim home data >&2 || echo failed\nresult 0`,
    API_ENV,
  );
  assert.deepEqual(seen, ['failed', 'old-0 photos Retain Delete']);
});
