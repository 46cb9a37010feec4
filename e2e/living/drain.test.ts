/** The upgrade's drain with a real API server and the controller for budgets. A script plays the operator. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { API_ENV, API_SERVER } from './api-server.ts';
import { onMachine, steps } from './machine.ts';

const ENV = {
  ...API_ENV,
  ...{ KFS_MACHINE: 'n1', KFS_NODE_MACHINES: 'n1 n2' },
  ...{ DRAIN: steps('upgrade-drain'), UNCORDON: steps('upgrade-uncordon') },
};

/** `limit` replaces the dry run's two minutes. */
const CLUSTER = `${API_SERVER}
"$KUBERNETES/kube-controller-manager" --kubeconfig=.kube/config --leader-elect=false --secure-port=0 \\
  --controllers=disruption > /dev/null 2>&1 &
stand_in kubectl 'exec "$KUBERNETES/kubectl" "\${@/=2m/=$(cat limit)}"'
echo 2m > limit
k create -f - >&2 <<< '---
{ apiVersion: v1, kind: Node, metadata: { name: n1 } }'
primary() {
  k create -n home -f - <<< '---
{ apiVersion: v1, kind: Pod,
  metadata: { name: db, labels: { role: primary },
    ownerReferences: [{ apiVersion: example.org/v1, kind: Database, name: db, uid: "1", controller: true }] },
  spec: { nodeName: n1, terminationGracePeriodSeconds: 0, containers: [{ name: db, image: none }] } }'
  k patch -n home pod/db --subresource=status -p 'status: { phase: Running, conditions: [{ type: Ready, status: "True" }] }'
  k wait -n home pdb/primary --for=jsonpath={.status.currentHealthy}=1 --timeout=5m
} >&2
k create -n home pdb primary --selector=role=primary --min-available=1 >&2
cordoned() { k wait node/n1 --for=jsonpath={.spec.unschedulable}=true --timeout=5m >&2; }
run() { bash -euo pipefail -c "$1" > said || echo failed; }
state() { k get nodes,pods -A -o json | jq -r '[.items[] | .metadata.name + (if .spec.unschedulable then " cordoned" else "" end)] | join(", ")'; }`;

test("the drain cordons first, and uncordons after a failure or a stop, but never the reader's cordon", async () => {
  const seen = await onMachine(
    `${CLUSTER}
primary; { cordoned; k label -n home pod/db role=standby --overwrite >&2; } &
run "$DRAIN"; state; run "$UNCORDON"; state

primary; setsid bash -euo pipefail -c "$DRAIN" >&2 & step=$!
cordoned; kill -- "-$step"; wait "$step" || state

echo 1s > limit; run "$DRAIN"; grep '^the budget' said; state

k cordon n1 >&2; run "$DRAIN"; run "$UNCORDON"; state

k uncordon n1 >&2; k delete -n home pdb/primary >&2; echo 2m > limit; run "$DRAIN"
k uncordon n1 >&2; k cordon n1 >&2; run "$UNCORDON"; state

k annotate node n1 kfs/upgrade=drained >&2; run "$UNCORDON"; state`,
    ENV,
  );
  assert.deepEqual(seen, [
    ...['n1 cordoned', 'n1'],
    'n1, db',
    ...[
      'failed',
      'the budget home/primary allows no eviction: it requires 1 healthy pods, and there are 1',
      'n1, db',
    ],
    ...['failed', 'n1 cordoned, db'],
    'n1 cordoned',
    'n1',
  ]);
});
