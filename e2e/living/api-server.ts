/** For `onMachine`: a real API server. */
import { dirname } from 'node:path';
import { CHECKOUT } from '../../runner/state.ts';
import { builtFile } from '../../software/built-file.ts';

const PROGRAMS = {
  ETCD: await builtFile('etcd'),
  KUBERNETES: dirname(await builtFile('kubernetes', 'kubectl')),
  HOME: '/run/test',
};

export const API_ENV = { ...PROGRAMS, KFS_STATE: '/usr/local' };

/** With a token, and the controllers for volumes. `k` is its kubectl. */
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

const PLAN = `
name: home
network: { subnet: 10.0.0.0/24, router: 10.0.0.1, workstation: 10.0.0.2 }
api: { address: 10.0.0.10 }
machines:
  - { name: n1, mac: "52:54:00:00:00:01", address: 10.0.0.11, roles: [etcd, control, storage, node], disk: /dev/a, data: [/dev/b] }
applications:
  door: 10.0.0.200
  addresses: 10.0.0.201-10.0.0.219
  sites:
    - { name: hello, namespace: hello }
    - { name: news, namespace: news }
`;

export const CLUSTER_ENV = { ...PROGRAMS, CHECKOUT, PLAN };

/** A state directory with the plan and its keys. */
export const STATE = `mkdir state; echo "$PLAN" > state/cluster.yaml
"$CHECKOUT/kfs" --state state pki init > /dev/null
read_plan() { "$CHECKOUT/kfs" --state /run/test/state plan render; . /run/test/state/cluster.env; }
read_plan`;

/** After `STATE`: with the book's certificates and RBAC, at the plan's address. */
export const apiServerWith = (options = '') => String.raw`"$ETCD" --unsafe-no-fsync > /dev/null 2>&1 &
keys=$KFS_PKI/machines/n1/kubernetes
"$KUBERNETES/kube-apiserver" --etcd-servers=http://127.0.0.1:2379 --authorization-mode=RBAC --advertise-address=10.0.0.10 \
  --tls-cert-file="$keys/apiserver.crt" --tls-private-key-file="$keys/apiserver.key" --client-ca-file="$keys/ca.crt" \
  --service-account-issuer=test --service-account-key-file="$keys/service-account.pub" \
  --service-account-signing-key-file="$keys/service-account.key" --service-cluster-ip-range=10.96.0.0/16 ${options} > /dev/null 2>&1 &`;
