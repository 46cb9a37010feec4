/**
 * For `onMachine`: the chapter "Your applications" with a real API server and Traefik. There is no kubelet, so these
 * scripts start the programs that the pods would run, with their arguments and their rights.
 */
import { dirname } from 'node:path';
import { builtFile } from '../../software/built-file.ts';
import { apiServerWith, CLUSTER_ENV, STATE } from './api-server.ts';
import { checks, onMachine, steps } from './machine.ts';

const DOOR_ENV = {
  ...CLUSTER_ENV,
  BUSYBOX: await builtFile('busybox'),
  HELM: dirname(await builtFile('helm')),
  METALLB: dirname(await builtFile('metallb', 'speaker')),
  TRAEFIK: dirname(await builtFile('traefik')),
};

const CLUSTER = String.raw`
set -o pipefail
exec 3>&1 >&2
say() { "$@" >&3 2>&3 || true; }
retry() { for _ in $(seq 60); do "$@" && return; sleep 1; done; false; }
for address in 10 20 200 201; do ip address add "10.0.0.$address/32" dev lo; done
${STATE}
place() { mkdir -p "state/mirror/$1"; ln -s "$2" "state/mirror/$1/amd64"; }
place "helm/$KFS_VERSION_HELM" "$HELM"; place "metallb/$KFS_VERSION_METALLB" "$METALLB"; place "traefik/$KFS_VERSION_TRAEFIK" "$TRAEFIK"
for image in "traefik/$KFS_VERSION_TRAEFIK" metallb-{controller,speaker}/"$KFS_VERSION_METALLB"; do
  install -D /dev/stdin "state/mirror/images/$image/index.json" <<< '{ "manifests": [{ "digest": "sha256:00" }] }'
done
export TMPDIR=/run/test
${apiServerWith()}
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
