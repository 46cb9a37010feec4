/** Everyday messages of Kubernetes, etcd, Ceph, and ssh, as people paste them, against the rows of the real book. */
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
  ['error waiting for etcd connection: timed out waiting for the condition', /kfs health/],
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
  ['web-6d4b75cb6d-x2x7k   0/1     ImagePullBackOff   0          2m', /describe pod/],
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

/** Each message, with words from the first column of every row that it may find, in their order. */
const EXACTLY: [string, ...string[]][] = [
  ['HEALTH_WARN clock skew detected on mon.n2', 'clock skew'],
  ['[WRN] MON_DOWN: 1/3 mons down, quorum n1,n3', 'MON_DOWN'],
  ['HEALTH_WARN no active mgr', 'MGR_DOWN'],
  ['HEALTH_WARN Reduced data availability: 33 pgs inactive', 'pgs inactive'],
  ['pg 2.1f is stuck inactive for 12m, current state undersized+peered', 'pgs inactive'],
  ['HEALTH_ERR 1 scrub errors; Possible data damage: 1 pg inconsistent', 'PG_DAMAGED'],
  ['[WRN] OSD_NEARFULL: 1 nearfull osd(s)', 'OSD_NEARFULL'],
  ['HEALTH_ERR 1 full osd(s); 4 pool(s) full', 'pool(s) full'],
  ['14 slow ops, oldest one blocked for 95 sec, osd.2 has slow ops', 'SLOW_OPS'],
  ['HEALTH_WARN mon n3 is low on available space', 'MON_DISK_LOW'],
  ['HEALTH_WARN noout flag(s) set', 'OSDMAP_FLAGS'],
  [
    '40 pgs not deep-scrubbed in time\nDegraded data redundancy: 9 pgs degraded\n1 osds down',
    'OSD_DOWN',
    'PG_DEGRADED',
    'not scrubbed',
  ],
  ['Error from server: etcdserver: request timed out', 'etcdserver: request timed out'],
  ['rpc error: code = Unavailable desc = etcdserver: no leader', 'no leader'],
  ['Error: context deadline exceeded', 'context deadline exceeded, TLS'],
  [
    'https://10.77.0.11:2379 is unhealthy: failed to commit proposal: context deadline exceeded',
    'commit proposal',
    'context deadline exceeded, TLS',
  ],
  ['{"level":"warn","msg":"slow fdatasync","took":"1.8s"}', 'fdatasync'],
  ['etcdserver: mvcc: required revision has been compacted', 'compacted'],
  ['dial tcp 10.77.0.12:2380: connect: connection refused', 'dial tcp …: connection refused'],
  ["0/3 nodes are available: 3 node(s) didn't match Pod's node affinity/selector.", 'affinity/selector'],
  ["0/1 nodes are available: 1 node(s) didn't have free ports for the requested pod ports.", 'free ports'],
  ['0/3 nodes are available: 3 Insufficient memory.', 'nodes are available'],
  ['web-0   0/1     Pending   0          5m', '0/1 Pending'],
  ['n2   NotReady   <none>   4d   v1.37.3', 'NodeNotReady'],
  ['web-0   0/1     ContainerCreating   0          5m', 'ContainerCreating'],
  ['Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network', 'pod sandbox'],
  [
    'Failed to pull image "shop": pull access denied, repository does not exist',
    'pull access denied',
    'Failed to pull image',
  ],
  ['Reason:       Error\n      Exit Code:    1', 'Reason: Error'],
  ['exec /app: exec format error', 'no match for platform'],
  [
    'MountVolume.SetUp failed for volume \\"site\\" : secret \\"site\\" not found',
    'SetUp failed for volume … not found',
  ],
  ['Error from server (NotFound): pods "web" not found', 'Error from server (NotFound)'],
  ['error: the server doesn\'t have a resource type "pdos"', 'resource type'],
  [
    'error: error parsing web.yaml: error converting YAML to JSON: yaml: line 9: did not find expected key',
    'YAML to JSON',
  ],
  [
    'The Deployment "web" is invalid: spec.selector: Invalid value: {"app":"shop"}: field is immutable',
    'statefulset spec',
  ],
  [
    'Operation cannot be fulfilled on deployments.apps "web": the object has been modified',
    'has been modified',
  ],
  [
    'failed calling webhook "check.example.org": Post "https://check.tools.svc:443/": context deadline exceeded',
    'failed calling webhook',
    'context deadline exceeded, TLS',
  ],
  ['"Unable to authenticate the request" err="invalid bearer token"', 'authenticate the request'],
  ["Module 'devicehealth' has failed: disk I/O error", 'MGR_MODULE_ERROR'],
  ['Error: INSTALLATION FAILED: failed post-install: job failed', 'post-install'],
  ["kubelet.service: Failed with result 'exit-code'.", 'Failed with result'],
  [
    'error: You must be logged in to the server (the server has asked for the client to provide credentials ( pods/log web))',
    'pods/log',
  ],
  ['Error: Kubernetes cluster unreachable: Get "http://localhost:8080/version": EOF', 'current-context'],
  ['[ERROR] plugin/errors: 2 shop. A: read udp 10.244.0.5:4855->10.77.0.1:53: i/o timeout', 'read udp'],
  ['failed to list *v1.Pod: Unauthorized', 'authenticate the request'],
  ['x509: certificate is valid for 10.96.0.1, 10.77.0.11, not 10.77.0.99', 'IP SANs'],
  ['Fatal: unable to create lock in backend: repository is already locked by PID 7', 'already locked'],
  ['[FATAL] plugin/loop: Loop (127.0.0.1:55953 -> :53) detected for zone "."', 'Loop ('],
  ['Host key verification failed.', 'Host key verification failed'],
  ['git@example.org: Permission denied (publickey).', 'git@'],
  ['ssh: connect to host 10.77.0.11 port 22: Connection timed out', 'ssh: connect to host'],
  ['kex_exchange_identification: read: Connection reset by peer', 'kex_exchange'],
  ['listen tcp :5000: bind: address already in use', ':5000'],
  ['x509: certificate signed by unknown authority', 'or from Go'],
  ['listen tcp 0.0.0.0:6443: bind: address already in use', '6443'],
  ['web-0   0/2     Pending   0          5m', '0/1 Pending'],
  ['web-0   0/1     ContainerStatusUnknown   1   3d', 'imminent node shutdown'],
  ['Error: secret "db" not found', 'configmap'],
  ['curl: (60) SSL certificate problem: unable to get local issuer certificate', 'problem: unable'],
  ['transport: authentication handshake failed: context canceled', 'context canceled'],
  ["0/3 nodes are available: 3 node(s) didn't match pod affinity rules.", 'pod affinity rules'],
  [
    'kubernetes cluster unreachable: the server has asked for the client to provide credentials',
    'logged in',
    'Kubernetes cluster',
  ],
  ['web.service: Main process exited, code=exited, status=203/EXEC', '203/EXEC', 'Failed with result'],
  ['dial unix /run/containerd/containerd.sock: connect: permission denied', 'permission denied'],
  ['dial unix /run/containerd/containerd.sock: connect: connection refused', 'connection refused'],
  ['http: TLS handshake error from 10.77.0.2:4711: EOF', 'EOF'],
  ['http: TLS handshake error from 10.77.0.2:4711: remote error: tls: bad certificate', 'bad certificate'],
  [
    'The Service "web" is invalid: spec.ports[0].nodePort: Invalid value: 30080: provided port is already allocated',
    'provided port',
  ],
  ["dependency 'flux-system/base' is not ready", 'Dependencies'],
  ['write /tmp/restic-temp-pack-14: no space left on device', 'disk quota'],
];

for (const [message, ...expected] of EXACTLY)
  test(`“${message.replace(/\s+/g, ' ').slice(0, 90)}” finds its rows, and no other`, () => {
    const found = matchTroubles([...rows, ...alerts], message).map(({ seen }) => plainText(seen));
    const named = found.map((seen, index) =>
      seen.includes(expected[index] ?? '\n') ? expected[index] : seen,
    );
    assert.deepEqual(named, expected);
  });

test('a message that any chapter may quote finds the row that assumes none', () => {
  for (const message of [
    'Host key verification failed.',
    'the object has been modified',
    'field is immutable',
    'ContainerCreating',
    'the server doesn’t have a resource type',
  ])
    assert.deepEqual(
      matchTroubles(rows, message).map(({ page }) => page),
      ['appendices/messages'],
      message,
    );
});

test('a stock phrase, a number, or a command alone finds no row', () => {
  for (const message of [
    'error: timed out',
    'pods "web" not found',
    'rpc error: code = NotFound',
    'secret "db" created, but pods "web" not found',
    'web-0   1/1     Running   0          5m',
    'error: the operation could not be completed',
    'apiserver received an error that is not an metav1.Status: EOF',
    'Exit Code: 1',
    'exited with status 1',
    'HEALTH_OK',
    '401 Unauthorized',
    'curl: (7) Failed to connect to example.org port 443',
    'listen tcp :8080: bind: address already in use',
    'cp: error writing big.iso: No space left on device',
    'touch: cannot touch /data/x: Read-only file system',
    'write: broken pipe',
    'Error: unknown flag: --wiat',
    'my pod is stuck',
    'Main PID: 812 (code=exited, status=0/SUCCESS)',
    'Successfully pulled image "shop:1" in 2s',
    'kubectl port-forward service/web 8080:80',
  ])
    assert.deepEqual(
      matchTroubles([...rows, ...alerts], message).map(({ id }) => id),
      [],
      message,
    );
});
