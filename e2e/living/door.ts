/**
 * For `onMachine`: the chapter "Your applications" with a real API server and Traefik. There is no kubelet, so these
 * scripts start the programs that the pods would run, with their arguments and their rights.
 */
import { dirname } from 'node:path';
import { CHECKOUT } from '../../runner/state.ts';
import { builtFile } from '../../software/built-file.ts';
import { checks, onMachine, steps } from './machine.ts';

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

const DOOR_ENV = {
  ETCD: await builtFile('etcd'),
  BUSYBOX: await builtFile('busybox'),
  KUBERNETES: dirname(await builtFile('kubernetes', 'kubectl')),
  HELM: dirname(await builtFile('helm')),
  METALLB: dirname(await builtFile('metallb', 'speaker')),
  TRAEFIK: dirname(await builtFile('traefik')),
  HOME: '/run/test',
  CHECKOUT,
  PLAN,
};

const CLUSTER = String.raw`
set -o pipefail
exec 3>&1 >&2
say() { "$@" >&3 2>&3 || true; }
retry() { for _ in $(seq 60); do "$@" && return; sleep 1; done; false; }
for address in 10 20 200 201; do ip address add "10.0.0.$address/32" dev lo; done
mkdir state; echo "$PLAN" > state/cluster.yaml
"$CHECKOUT/kfs" --state state pki init > /dev/null
read_plan() { "$CHECKOUT/kfs" --state /run/test/state plan render; . /run/test/state/cluster.env; }
read_plan
place() { mkdir -p "state/mirror/$1"; ln -s "$2" "state/mirror/$1/amd64"; }
place "helm/$KFS_VERSION_HELM" "$HELM"; place "metallb/$KFS_VERSION_METALLB" "$METALLB"; place "traefik/$KFS_VERSION_TRAEFIK" "$TRAEFIK"
for image in "traefik/$KFS_VERSION_TRAEFIK" metallb-{controller,speaker}/"$KFS_VERSION_METALLB"; do
  install -D /dev/stdin "state/mirror/images/$image/index.json" <<< '{ "manifests": [{ "digest": "sha256:00" }] }'
done
export TMPDIR=/run/test
"$ETCD" --unsafe-no-fsync > /dev/null 2>&1 &
keys=$KFS_PKI/machines/n1/kubernetes
"$KUBERNETES/kube-apiserver" --etcd-servers=http://127.0.0.1:2379 --authorization-mode=RBAC --advertise-address=10.0.0.10 \
  --tls-cert-file="$keys/apiserver.crt" --tls-private-key-file="$keys/apiserver.key" --client-ca-file="$keys/ca.crt" \
  --service-account-issuer=test --service-account-key-file="$keys/service-account.pub" \
  --service-account-signing-key-file="$keys/service-account.key" --service-cluster-ip-range=10.96.0.0/16 > /dev/null 2>&1 &
eval "$(kfs kubeconfig)"
stand_in kubectl 'test "$1" = rollout || exec "$KUBERNETES/kubectl" "$@"'
retry kubectl --client-certificate="$KFS_PKI/people/break-glass.crt" --client-key="$KFS_PKI/people/break-glass.key" \
  create clusterrolebinding admins --clusterrole=cluster-admin --group=kfs:cluster-admins 2> /dev/null
retry kubectl get --raw /readyz
`;

/** Each in a shell of its own, as the runner does. */
export const run = (...ids: string[]) => ids.map(id => `(\n${steps(id)})\n`).join('');
export const check = (id: string) =>
  `check() { bash -e -o pipefail <<'CHECK'\n${checks(id)}CHECK\n}; retry check\n`;

export const DOOR = `
${run('apps-at-home', 'apps-gateway-kinds')}${check('apps-gateway-kinds')}
${run('apps-door-rights')}${check('apps-door-rights')}
${run('apps-certificate')}${check('apps-certificate')}
${run('apps-gateway', 'apps-door', 'apps-visit')}
traefik() {
  local way=()
  kubectl create token traefik -n "$1" > token
  for provider in "\${@:3}"; do
    way+=(--providers.kubernetes$provider.{endpoint=https://10.0.0.10:6443,token="$PWD/token",certAuthFilePath="$keys/anchor.crt"})
  done
  env -u KUBECONFIG "$TRAEFIK/traefik" "\${way[@]}" $(kubectl get "$2" -n "$1" -o jsonpath='{..args[*]}') &
  door=$!
}
traefik front-door ds/front-door Gateway Ingress
${check('apps-door')}${check('apps-visit')}
`;

export const SITES = `
serve() {
  kubectl create -f - <<< "---
{ apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, addressType: IPv4, ports: [{ name: '', port: 8080 }],
  metadata: { name: one, namespace: $1, labels: { kubernetes.io/service-name: $2 } },
  endpoints: [{ addresses: [10.0.0.20], conditions: { ready: true } }] }"
}
stand_in registry-crane 'tar --extract --file=site.tar --directory=/run/test'
${run('apps-hello-image', 'apps-hello', 'apps-news-manifest', 'apps-news')}
"$BUSYBOX" httpd -p 10.0.0.20:8080 -h site
serve hello hello; serve news miniflux
retry visit hello; retry visit news
`;

/** Runs a script once the API server of `CLUSTER` is ready. */
export const withApi = (script: string, env = {}) => onMachine(CLUSTER + script, { ...DOOR_ENV, ...env });
