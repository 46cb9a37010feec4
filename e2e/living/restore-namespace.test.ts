/** `kfs restore namespace` with the book's scripts, a real etcd, and real API servers. Ceph and the provisioner are stand-ins. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { ONE } from '../../cluster/plan/testing/plans.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { API_ENV, API_SERVER } from './api-server.ts';
import { onMachine, steps } from './machine.ts';

const ENV = { ...API_ENV, PLAN: ONE, CLI: join(CHECKOUT, 'cli/main.ts') };

const ENCRYPTION = '/run/etc/kubernetes/pki/encryption-config.yaml';

const APPLICATION = `
apiVersion: v1
kind: PersistentVolume
metadata: { name: pvc-1 }
spec: { storageClassName: shared, accessModes: [ReadWriteOnce], capacity: { storage: 8Mi },
  persistentVolumeReclaimPolicy: Retain, hostPath: { path: /var/lib/shared/volumes/pvc-1_home_data } }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec: { storageClassName: shared, accessModes: [ReadWriteOnce], resources: { requests: { storage: 8Mi } } }
---
apiVersion: v1
kind: Service
metadata: { name: web, labels: { extra: one } }
spec: { ports: [{ port: 80 }] }
---
apiVersion: batch/v1
kind: Job
metadata: { name: import }
spec: { template: { spec: { restartPolicy: Never, containers: [{ name: a, image: none }] } } }
---
apiVersion: example.org/v1
kind: Greeting
metadata: { name: hello }`;

const CRD = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: greetings.example.org }
spec:
  group: example.org
  names: { kind: Greeting, plural: greetings }
  scope: Namespaced
  versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]`;

/** Debian 12's Python lacks `os.unshare`. The call to kubectl with the number in `fail-at` fails. */
const CLUSTER = String.raw`
install -D /dev/stdin ${ENCRYPTION} <<< "---
{ apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration, resources: [{ resources: [secrets],
  providers: [{ secretbox: { keys: [{ name: a, secret: '$(openssl rand -base64 32)' }] } }] }] }"
${API_SERVER.replace('--cert-dir=.', `--cert-dir=. --encryption-provider-config=${ENCRYPTION}`).replace('--controllers=', '--controllers=namespace,garbagecollector,')}
ln -s "$(dirname "$ETCD")"/etcd* "$KUBERNETES/kube-apiserver" /usr/local/bin/
stand_in kfs-etcdctl 'exec etcdctl "$@"'
stand_in rbd 'echo []'
stand_in ceph 'echo "{ \"pools\": [{ \"name\": \"block\", \"stats\": { \"max_avail\": 9, \"stored\": 0 } }] }"'
stand_in curl 'exec "$KUBERNETES/kubectl" get --raw "/$(cut -d/ -f4- <<< "${'$'}{@: -1}")"'
stand_in ssh 'exec bash -c "${'$'}{*:5}"'
stand_in kubectl 'echo >> /run/test/calls; test "$(wc -l < /run/test/calls)" != "$(cat /run/test/fail-at)" || exit 1
  exec "$KUBERNETES/kubectl" "$@"'
${steps('storage-trash-namespaces', 'storage-trash-command')}
sed -i 's/os.unshare(os.CLONE_NEWNET)/assert __import__("ctypes").CDLL(None).unshare(0x40000000) == 0/
  s/os.getxattr(place, "ceph.dir.rbytes")/0/' /usr/local/sbin/kfs-{namespace,trash}
volumes=/var/lib/shared/volumes
mkdir -p /var/lib/{containerd,etcd-snapshots} $volumes/{.trash,pvc-1_home_data}
echo monday > $volumes/pvc-1_home_data/day; echo "$PLAN" > /usr/local/cluster.yaml; echo 0 > fail-at
kfs() { "$NODE" "$CLI" "$@"; }
here() { k --namespace=home "$@"; }
deploy() { here apply --server-side --field-manager=deployer -f -; }
{ k create -f - <<< '${CRD}'; k wait crd/greetings.example.org --for=condition=Established
  deploy <<< '${APPLICATION}'
  here wait pvc/data --for=jsonpath={.status.phase}=Bound
  here create secret generic password --from-literal=a=hunter2
  here patch secret password --patch="metadata: { ownerReferences: [{ apiVersion: example.org/v1, kind: Greeting,
    name: hello, controller: true, uid: $(here get greeting hello -o jsonpath={.metadata.uid}) }] }"; } >&2
kfs-trash serve >&2 &
until test -e /var/lib/shared/trash/pvc-1_home_data.volume; do sleep 1; done
delete() { k delete namespace home; k delete pv pvc-1; mv $volumes/{,.trash/trash.$(date +%s).}pvc-1_home_data; } >&2
look() {
  cat $volumes/pvc-1_home_data/day
  here get secret/password greeting/hello pvc/data job/import -o json | jq -r '.items | (.[0].data.a | @base64d),
    .[0].metadata.ownerReferences[0].uid == .[1].metadata.uid, .[2].status.phase'
}
`;

const BACK = ['monday', 'hunter2', 'true', 'Bound'];

test('a namespace comes back from the trash after failed attempts, and its deployer owns its fields again', async () => {
  const seen = await onMachine(
    `${CLUSTER}
delete
grep -rc -e hunter2 -e "$(printf hunter2 | base64)" /var/lib/shared/trash/*.json || true
for call in 11 13 14 17 19 21 0; do : > calls; echo "$call" > fail-at; kfs restore namespace home >&2 || test "$call" != 0; done
look
sed 's/, labels: { extra: one }//' <<< '${APPLICATION}' | deploy >&2
here get service web -o json | jq .metadata.labels
kfs --json restore namespace home | jq -c '[.source.kind, .objects, .volumes[].from]'`,
    ENV,
  );
  assert.deepEqual(seen, ['0', ...BACK, 'null', '["trash",[],"present"]']);
});

test("without the trash's copy, a snapshot serves, and a lost volume stops the command before it changes anything", async () => {
  const seen = await onMachine(
    `${CLUSTER}
etcdctl snapshot save /var/lib/etcd-snapshots/etcd-20200101T000000Z.db >&2
delete; rm /var/lib/shared/trash/*.json
etcdctl snapshot save /var/lib/etcd-snapshots/etcd-20200102T000000Z.db >&2
mv $volumes/.trash away
kfs restore namespace home 2>&1 | grep -o -m1 'neither the trash nor a backup has data'; k get namespace home --ignore-not-found
mv away $volumes/.trash
kfs --json restore namespace home | jq -r .source.id
look`,
    ENV,
  );
  assert.deepEqual(seen, ['neither the trash nor a backup has data', 'etcd-20200101T000000Z', ...BACK]);
});
