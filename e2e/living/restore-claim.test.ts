/** The book's `restore-claim` with a real API server and its controllers. The provisioner and the copy are stand-ins. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { API_ENV, API_SERVER } from './api-server.ts';
import { onMachine, steps } from './machine.ts';

const SAVED = {
  claim: 'home/data',
  path: '/shared/volumes/data',
  labels: { app: 'photos' },
  annotations: { 'pv.kubernetes.io/bind-completed': 'yes', note: 'mine' },
  ...{ class: 'shared', size: '8Mi', modes: ['ReadWriteOnce'], policy: 'Delete', volumeMode: 'Filesystem' },
};

const ENV = { ...API_ENV, CLAIMS: JSON.stringify([SAVED]) };

/** Of the calls that `restore-claim` makes to kubectl, the one with the number in `kill-at` fails. */
const CLUSTER = `
${API_SERVER}
stand_in provision '"$KUBERNETES/kubectl" create -f - >&2 <<< "---
{ apiVersion: v1, kind: PersistentVolume, metadata: { name: $3 },
  spec: { storageClassName: shared, accessModes: [ReadWriteOnce], capacity: { storage: 8Mi },
    hostPath: { path: /run/test/$3 }, claimRef: { namespace: $1, name: $2 } } }"'
stand_in kubectl 'echo >> calls; test "$(wc -l < calls)" != "$(cat kill-at)" || exit 1
  [[ $2 != wait || $1 != *=storage ]] || provision storage "$(basename "$3")" "new-$(cat round)" || true
  exec "$KUBERNETES/kubectl" "$@"'
stand_in backup-machine 'test "$1" = kfs-restic && echo "$CLAIMS" || echo "$2" > "$4"'
${steps('restore-claim-command')}
begin() {
  echo "$1" > round; echo 0 > kill-at; : > calls
  k delete pvc -n home --all >&2; provision home data "old-$1"
  k create -n home -f - >&2 <<< '---
{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: data },
  spec: { storageClassName: shared, accessModes: [ReadWriteOnce], resources: { requests: { storage: 8Mi } } } }'
  k wait -n home pvc/data --for=jsonpath={.status.phase}=Bound >&2
}
`;

test('after a failure of any call, the same command replaces the claim, and the old volume stays', async () => {
  const seen = await onMachine(
    `${CLUSTER}
for round in $(seq 99); do
  begin "$round"; echo "$round" > kill-at
  restore-claim "id$round" home/data data >&2 || restore-claim "id$round" home/data data >&2
  k get -n home pvc/data "pv/old-$round" "pv/new-$round" -o json | jq -r --arg copy "$(cat "new-$round")" '.items |
    [.[0].spec.volumeName, $copy, .[0].metadata.labels.app, .[0].metadata.annotations.note,
      .[1, 2].spec.persistentVolumeReclaimPolicy, .[2].metadata.labels // {} | tostring] | join(" ")'
  test -z "$(k get pvc -n storage -o name)"
  test "$(wc -l < calls)" -ge "$round" || break
done`,
    ENV,
  );
  assert.ok(seen.length > 15);
  assert.deepEqual(
    seen,
    seen.map((_, index) => `new-${index + 1} id${index + 1} photos mine Retain Delete {}`),
  );
});

test('a claim that a pod has, or one with the name of the copy, is left alone', async () => {
  const seen = await onMachine(
    `${CLUSTER}
begin 1
restore-claim id home/data data-restored >&2
restore-claim id home/data data-restored 2>&1 || true
k run -n home app --image=none --overrides='{"spec":{"volumes":[{"name":"a","persistentVolumeClaim":{"claimName":"data"}}]}}' >&2
restore-claim id home/data data 2>&1 || true
k get pvc -A -o json | jq -c '.items[] | [.metadata.name, .spec.volumeName, .metadata.labels]'`,
    ENV,
  );
  assert.deepEqual(seen, [
    'restore-claim: the claim data-restored exists already. Delete it first',
    'restore-claim: stop the application first, and delete its pods: app',
    '["data","old-1",null]',
    '["data-restored","new-1",null]',
  ]);
});
