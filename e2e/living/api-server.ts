/** For `onMachine`: a real API server with the controllers for volumes. `k` is its kubectl. */
import { dirname } from 'node:path';
import { builtFile } from '../../software/built-file.ts';

export const API_ENV = {
  ETCD: await builtFile('etcd'),
  KUBERNETES: dirname(await builtFile('kubernetes', 'kubectl')),
  KFS_STATE: '/usr/local',
  HOME: '/run/test',
};

export const API_SERVER = String.raw`
openssl genrsa -out key 2048; echo token,me,me,system:masters > tokens
"$ETCD" --unsafe-no-fsync > /dev/null 2>&1 &
"$KUBERNETES/kube-apiserver" --etcd-servers=http://127.0.0.1:2379 --cert-dir=. --token-auth-file=tokens \
  --advertise-address=10.0.0.1 --bind-address=127.0.0.1 --endpoint-reconciler-type=none --service-account-issuer=test \
  --service-account-key-file=key --service-account-signing-key-file=key --disable-admission-plugins=ServiceAccount > log 2>&1 &
k() { "$KUBERNETES/kubectl" "$@"; }
{ k config set-cluster c --server=https://127.0.0.1:6443 --insecure-skip-tls-verify; k config set-credentials u --token=token
  k config set-context c --cluster=c --user=u; k config use-context c
  until k get --raw /readyz; do sleep 1; done; k create namespace home; k create namespace storage; } >&2
"$KUBERNETES/kube-controller-manager" --kubeconfig=.kube/config --leader-elect=false --secure-port=0 --pvclaimbinder-sync-period=1s \
  --controllers=persistentvolume-binder,pvc-protection,pv-protection > /dev/null 2>&1 &
`;
