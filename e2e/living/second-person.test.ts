/** The proof of `second-person.ts` with a real API server and its controllers, but without machines. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { apiServerWith, CLUSTER_ENV, STATE } from './api-server.ts';
import { onMachine, steps } from './machine.ts';

const ENV = { ...CLUSTER_ENV, TMPDIR: '/run/test' };

const CLUSTER = `
exec 3>&1 >&2
ip address add 10.0.0.10/32 dev lo
${STATE}
mkdir -p "state/mirror/kubernetes/$KFS_VERSION_KUBERNETES"; ln -s "$KUBERNETES" "$_/amd64"
${steps('control-admission')}
${apiServerWith('--admission-control-config-file=/run/etc/kubernetes/admission.yaml')}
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
