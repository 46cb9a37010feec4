/** The proof of `second-person.ts` with a real API server and its controllers, but without machines. */
import assert from 'node:assert/strict';
import { dirname } from 'node:path';
import { test } from 'node:test';
import { CHECKOUT } from '../../runner/state.ts';
import { builtFile } from '../../software/built-file.ts';
import { onMachine, steps } from './machine.ts';

const PLAN = `
name: home
network: { subnet: 10.0.0.0/24, router: 10.0.0.1, workstation: 10.0.0.2 }
api: { address: 10.0.0.10 }
machines:
  - { name: n1, mac: "52:54:00:00:00:01", address: 10.0.0.11, roles: [etcd, control, storage, node], disk: /dev/a, data: [/dev/b] }
applications:
  door: 10.0.0.200
  addresses: 10.0.0.201-10.0.0.219
  sites: [{ name: hello, namespace: hello }, { name: news, namespace: news }]
`;

const ENV = {
  ETCD: await builtFile('etcd'),
  KUBERNETES: dirname(await builtFile('kubernetes', 'kubectl')),
  NODE: process.execPath,
  HOME: '/run/test',
  TMPDIR: '/run/test',
  CHECKOUT,
  PLAN,
};

const CLUSTER = `
exec 3>&1 >&2
ip address add 10.0.0.10/32 dev lo
mkdir state; echo "$PLAN" > state/cluster.yaml
"$CHECKOUT/kfs" --state state pki init > /dev/null
"$CHECKOUT/kfs" --state /run/test/state plan render; . state/cluster.env
mkdir -p "state/mirror/kubernetes/$KFS_VERSION_KUBERNETES"; ln -s "$KUBERNETES" "$_/amd64"
${steps('control-admission')}
"$ETCD" --unsafe-no-fsync > /dev/null 2>&1 &
keys=$KFS_PKI/machines/n1/kubernetes
"$KUBERNETES/kube-apiserver" --etcd-servers=http://127.0.0.1:2379 --authorization-mode=RBAC --advertise-address=10.0.0.10 \\
  --tls-cert-file="$keys/apiserver.crt" --tls-private-key-file="$keys/apiserver.key" --client-ca-file="$keys/ca.crt" \\
  --service-account-issuer=test --service-account-key-file="$keys/service-account.pub" \\
  --service-account-signing-key-file="$keys/service-account.key" --service-cluster-ip-range=10.96.0.0/16 \\
  --admission-control-config-file=/run/etc/kubernetes/admission.yaml > /dev/null 2>&1 &
kfs kubeconfig admin.config
install -D /dev/stdin state/bin/kubectl <<< '#!/bin/sh
exec "$KUBERNETES/kubectl" --kubeconfig=/run/test/admin.config "$@"'
until state/bin/kubectl --client-certificate="$KFS_PKI/people/break-glass.crt" --client-key="$KFS_PKI/people/break-glass.key" \\
  create clusterrolebinding admins --clusterrole=cluster-admin --group=kfs:cluster-admins 2> /dev/null; do sleep 1; done
until kubectl get --raw /readyz && kubectl get namespaces; do sleep 1; done
${steps('control-default-accounts')}
"$KUBERNETES/kube-controller-manager" --kubeconfig=admin.config --leader-elect=false --secure-port=0 \\
  --controllers=resourcequota,clusterrole-aggregation,serviceaccount,namespace,garbagecollector > /dev/null 2>&1 &
`;

test('a second person stays in one namespace, and loses the access for good', async () => {
  const proof = `const { secondPerson } = await import("${import.meta.dirname}/second-person.ts");
    console.log(await secondPerson("/run/test/state", new AbortController().signal, false))`;
  assert.deepEqual(await onMachine(`${CLUSTER}"$NODE" --input-type=module --eval '${proof}' >&3`, ENV), [
    '[]',
  ]);
});
