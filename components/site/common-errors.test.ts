/** Everyday messages of Kubernetes and ssh, as people paste them, against the rows of the real book. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compileBook } from '../../runner/book/compile.ts';
import { matchTroubles, plainText } from '../../runner/book/match-troubles.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { troublesIn } from './troubles.ts';

const { rows, alerts } = troublesIn(await compileBook(CHECKOUT));

/** Each message, with a command or setting that the advice of its first row must name. */
const KUBECTL: [string, RegExp][] = [
  [
    'The connection to the server 10.77.0.10:6443 was refused - did you specify the right host or port?',
    /status kube-apiserver/,
  ],
  ['The connection to the server …:6443 was refused', /status kube-apiserver/],
  [
    'The connection to the server localhost:8080 was refused - did you specify the right host or port?',
    /KUBECONFIG/,
  ],
  ['Unable to connect to the server: dial tcp 10.77.0.10:6443: connect: no route to host', /through ssh/],
  [
    'Unable to connect to the server: tls: failed to verify certificate: x509: certificate signed by unknown authority',
    /current-context/,
  ],
  ['error: You must be logged in to the server (Unauthorized)', /kfs pki show/],
  [
    'Error from server (Forbidden): pods is forbidden: User "jane" cannot list resource "pods" in API group "" in the namespace "default"',
    /name in the message/,
  ],
  [
    'Error from server (Forbidden): pods "host" is forbidden: violates PodSecurity "baseline:latest": host namespaces (hostNetwork=true)',
    /privileged namespace/,
  ],
  [
    'error: resource mapping not found for name: "web" namespace: "" from "web.yaml": no matches for kind "Certificate" in version "cert-manager.io/v1"\nensure CRDs are installed first',
    /api-resources/,
  ],
  [
    'The Pod "web" is invalid: spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`',
    /create it again/,
  ],
  ['error: deployment "web" exceeded its progress deadline', /rollout undo/],
  ['error: Metrics API not available', /metrics-server/],
  ['Error from server (ServiceUnavailable): no endpoints available for service "shop"', /selector/],
];

const PODS: [string, RegExp][] = [
  ['0/1 nodes are available: 1 Insufficient memory', /Lower the requests/],
  [
    'Warning  FailedScheduling  12s  default-scheduler  0/3 nodes are available: 3 Insufficient cpu. preemption: 0/3 nodes are available: 3 No preemption victims found for incoming pod.',
    /Lower the requests/,
  ],
  ['0/1 nodes are available: 1 node(s) had untolerated taint(s).', /Taints/],
  ['0/1 nodes are available: 1 node(s) were unschedulable.', /uncordon/],
  ['pod has unbound immediate PersistentVolumeClaims', /describe pvc/],
  ['storageclass.storage.k8s.io "standard" not found', /get storageclasses/],
  ['Multi-Attach error for volume', /Recreate/],
  ['Waiting for detach for volume "pvc-0b1c" Volume is already used by pod(s) db-0', /Recreate/],
  ['MountVolume.SetUp failed for volume "config" : configmap "site" not found', /kubelet retries/],
  ['web-6d4b75cb6d-x2x7k   0/1     CreateContainerConfigError   0          41s', /missing object/],
  [
    'Error: container has runAsNonRoot and image will run as root (pod: "web_home(7c1e)", container: app)',
    /runAsUser/,
  ],
  ['exec: "bash": executable file not found in $PATH', /kubectl debug/],
  ['Back-off pulling image "nginx:lates"', /first event/],
  ['web-6d4b75cb6d-x2x7k   0/1     ImagePullBackOff   0          2m', /crane ls/],
  ['Back-off restarting failed container', /logs --previous/],
  ['web-6d4b75cb6d-x2x7k   0/1     CrashLoopBackOff   5 (71s ago)   4m', /logs --previous/],
  ['Last State:     Terminated\n      Reason:       OOMKilled\n      Exit Code:    137', /limits\.memory/],
  [
    'Readiness probe failed: Get "http://10.244.0.9:80/": dial tcp 10.244.0.9:80: connect: connection refused',
    /port and path/,
  ],
  ['Liveness probe failed: HTTP probe failed with statuscode: 500', /startupProbe/],
  ['The node was low on resource: ephemeral-storage', /df -h/],
  ['The node was low on resource: memory. Threshold quantity: 200Mi, available: 181532Ki.', /top pod/],
  ['Ready   Unknown   NodeStatusUnknown   Kubelet stopped posting node status.', /unit=kubelet/],
];

const SSH: [string, RegExp][] = [
  ['core@10.77.0.11: Permission denied (publickey).', /login key/],
  ['ssh: connect to host 10.77.0.11 port 22: Connection refused', /another device/],
  ['ssh: connect to host 10.77.0.11 port 22: No route to host', /power and cable/],
  ['ssh: connect to host 10.77.0.11 port 22: Connection timed out', /power and cable/],
  ['ssh: Could not resolve hostname n1: Name or service not known', /KFS_SSH_CONFIG/],
  [
    '@    WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED!     @\nHost key verification failed.',
    /before you do anything/,
  ],
  [
    "@         WARNING: UNPROTECTED PRIVATE KEY FILE!          @\nPermissions 0644 for 'id_ed25519' are too open.\ncore@10.77.0.11: Permission denied (publickey).",
    /kfs pki init/,
  ],
];

for (const [message, advice] of [...KUBECTL, ...PODS, ...SSH])
  test(`“${message.replace(/\s+/g, ' ').slice(0, 90)}” finds its row first`, () =>
    assert.match(plainText(matchTroubles([...rows, ...alerts], message)[0]?.todo ?? []), advice));
