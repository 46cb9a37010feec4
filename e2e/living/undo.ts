/**
 * Deletes an application with two volumes, a Secret, and a database, and gets it back. The lab needs backups and
 * CloudNativePG, and `withFlux` needs GitOps. By hand: `node e2e/living/undo.ts STATE PROOF…`, in the order of `UNDO`.
 */
import type { BookLab } from '../book/book-lab.ts';
import type { TrialsOf } from '../book/trial.ts';
import { proveByHand } from './trials.ts';

/** `100M` is no whole number of MiB, so the volume is larger than the request. */
const PRELUDE = `set -E -o pipefail
trap 'echo "failed: $BASH_COMMAND"' ERR
here() { kubectl --namespace="$namespace" "$@"; }
undo() { kfs --state "$KFS_STATE" "$@" < /dev/null; }
soon() { for _ in $(seq 200); do eval "$1" > /dev/null 2>&1 && return; sleep 3; done; echo "never: $1"; false; }
same() { test "$1" = "$2" || { echo "expected '$2', and got '$1'"; false; }; }
app() { here exec deployment/pantry -- "$@"; }
sql() { app sh -c 'psql "$URI" --quiet --tuples-only --no-align --command="$0"' "$1"; }
primary() { here get clusters.postgresql.cnpg.io/pantry --output=jsonpath='{.status.currentPrimary}'; }
ready() {
  soon "here wait clusters.postgresql.cnpg.io/pantry --for=jsonpath={.status.readyInstances}=$instances --timeout=1s"
  soon 'sql "select 1"'
}
write() {
  sql "create table if not exists days (day text); delete from days; insert into days values ('$1')" 2> /dev/null
  app sh -c "echo $1 | tee /block/day /shared/day && sync /block/day /shared/day" > /dev/null
}
days() { soon 'sql "select 1"'; echo $(app cat /block/day /shared/day) $(sql 'select day from days'); }
secrets() { here get secrets pantry pantry-app --output=jsonpath='{..data.password}' | sha256sum; }
manifests() {
  cat <<END
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: { name: pantry, namespace: $namespace }
spec:
  instances: $instances
  imageName: registry.$KFS_DOMAIN:5000/postgresql:17
  storage: { storageClass: block, size: 2Gi }
  smartShutdownTimeout: 0
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: jars, namespace: $namespace }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 100M } } }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: shelf, namespace: $namespace }
spec: { storageClassName: shared, accessModes: [ReadWriteMany], resources: { requests: { storage: 16Mi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: pantry, namespace: $namespace, labels: { extra: one } }
spec:
  strategy: { type: Recreate }
  selector: { matchLabels: { app: pantry } }
  template:
    metadata: { labels: { app: pantry } }
    spec:
      terminationGracePeriodSeconds: 1
      securityContext: { runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: pantry
          image: registry.$KFS_DOMAIN:5000/postgresql:17
          command: [sleep, infinity]
          env: [{ name: URI, valueFrom: { secretKeyRef: { name: pantry-app, key: uri } } }]
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          volumeMounts: [{ name: jars, mountPath: /block }, { name: shelf, mountPath: /shared }]
      volumes:
        - { name: jars, persistentVolumeClaim: { claimName: jars } }
        - { name: shelf, persistentVolumeClaim: { claimName: shelf } }
END
}
discard_retained() {
  kubectl get pv --output=json | jq --raw-output --arg namespace "$namespace" '.items[] |
    select(.spec.claimRef.namespace == $namespace and .status.phase == "Released").metadata.name' |
    xargs --no-run-if-empty kubectl patch pv --patch='spec: { persistentVolumeReclaimPolicy: Delete }'
}`;

const proof =
  (script: string, namespace = 'pantry', instances = 2) =>
  async (lab: BookLab): Promise<void> => {
    await lab.shell(`namespace=${namespace} instances=${instances}\n${PRELUDE}\n${script}`);
  };

/** After the failover, the first instance is a standby. */
const deploy = proof(`kubectl create namespace pantry
openssl rand -hex 16 | here create secret generic pantry --from-file=password=/dev/stdin
manifests | kubectl apply --filename=-
ready
here delete pod pantry-1
soon 'test "$(primary)" = pantry-2'
ready`);

/** The Secret is newer than the backup and every snapshot of etcd. The first attempt is killed halfway. */
const fromTrash = proof(`write monday
undo backup now > /dev/null
write tuesday
here create secret generic late --from-literal=day=tuesday
before=$(secrets)
kubectl delete namespace pantry --wait=false
undo restore namespace pantry --dry-run
test -z "$(kubectl get namespace pantry --ignore-not-found)"
undo trash | grep pantry/jars
setsid kfs --state "$KFS_STATE" restore namespace pantry > /dev/null &
soon 'here get pvc/jars'; kill -KILL -- "-$!"
undo restore namespace pantry
same "$(days)" 'tuesday tuesday tuesday'
same "$(secrets) $(primary)" "$before pantry-2"
same "$(here get secret late --output=jsonpath='{.data.day}' | base64 --decode)" tuesday
same "$(undo --json restore namespace pantry 2> /dev/null | jq --compact-output .objects)" '[]'`);

const rollBack = proof(`before=$(secrets)
undo restore database pantry/pantry
same "$(days)" 'tuesday tuesday monday'
same "$(secrets) $(primary)" "$before pantry-2"
discard_retained`);

const fromBackup = proof(`write wednesday
undo backup now > /dev/null
write thursday
before=$(secrets)
kubectl delete namespace pantry --wait=false
undo restore namespace pantry --dry-run > /dev/null
undo trash empty pantry
undo restore namespace pantry
same "$(days)" 'wednesday wednesday wednesday'
same "$(secrets)" "$before"`);

/** On the way, single PVCs come back. */
const remove = proof(`write friday
here scale deployment/pantry --replicas=0
here delete pvc jars shelf
undo restore claim pantry/jars --replace
undo restore claim pantry/shelf --replace
here scale deployment/pantry --replicas=1
same "$(days)" 'friday friday friday'
kubectl delete namespace pantry --wait=false
undo restore namespace pantry --dry-run > /dev/null
undo trash empty pantry`);

/**
 * The chart generates another password at each upgrade, and removing the label needs Flux to own its fields again. The
 * commits have the subject of a lesson, so that the lessons still accept the repository.
 */
const withFlux = proof(
  `cd "$KFS_HOME/gitops"
push() { git add apps charts; git commit --quiet --message='Add a chart'; git push --quiet; gitops sync; }
mkdir --parents apps/pantry charts/pantry/templates
manifests > apps/pantry/pantry.yaml
echo '{ apiVersion: v2, name: pantry, version: 1.0.0 }' > charts/pantry/Chart.yaml
printf '%s\\n' 'apiVersion: v1' 'kind: Secret' 'metadata: { name: pantry }' \\
  'stringData: { password: "{{ randAlphaNum 16 }}" }' > charts/pantry/templates/secret.yaml
cat > apps/pantry/release.yaml <<END
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: pantry, namespace: feeds }
spec:
  chart: { spec: { chart: ./charts/pantry, sourceRef: { kind: GitRepository, name: apps, namespace: flux-system } } }
  interval: 5m
END
push
ready; here wait helmrelease/pantry --for=condition=Ready --timeout=5m
write monday
undo backup now > /dev/null
write tuesday
before=$(secrets)
kubectl label namespace feeds front-door-
kubectl delete namespace feeds --wait=false
undo restore namespace feeds
same "$(days)" 'tuesday tuesday tuesday'
gitops sync
here wait helmrelease/pantry --for=condition=Ready --timeout=6m
same "$(secrets) $(kubectl get namespace feeds --output=jsonpath='{.metadata.labels.front-door}')" "$before open"

gitops suspend
here scale deployment/pantry --replicas=0
here wait pods --selector=app=pantry --for=delete --timeout=2m
undo restore claim feeds/jars --replace --from latest
here scale deployment/pantry --replicas=1
gitops resume
sed --in-place 's/, labels: { extra: one }//' apps/pantry/pantry.yaml
push
same "$(days)" 'monday tuesday tuesday'
same "$(here get deployment/pantry --output=jsonpath='{.metadata.labels.extra}')" ''

gitops suspend
here patch helmrelease/pantry --type=merge --patch='{ "metadata": { "finalizers": null } }'
here delete helmrelease/pantry deployment/pantry clusters.postgresql.cnpg.io/pantry pvc/jars pvc/shelf secret/pantry
here delete secrets --selector=owner=helm,name=pantry
kubectl delete helmcharts/feeds-pantry --namespace=flux-system
git rm --quiet -r apps/pantry charts/pantry
git commit --quiet --message='Add a chart'; git push --quiet
soon 'kubectl get gitrepository/apps --namespace=flux-system --output=yaml | grep "$(git rev-parse HEAD)"'
gitops resume; gitops sync
discard_retained`,
  'feeds',
  1,
);

export const UNDO = { deploy, fromTrash, rollBack, fromBackup, remove, withFlux };

export const UNDO_TRIALS: TrialsOf<BookLab> = {
  'an application gets two volumes, a Secret, and a database, which fails over': deploy,
  'its deleted namespace comes back from the trash, although the first attempt is killed': fromTrash,
  'its database rolls back': rollBack,
  'its namespace comes back from a backup': fromBackup,
  'its PVCs come back from the trash': remove,
};

if (import.meta.main) await proveByHand(UNDO);
