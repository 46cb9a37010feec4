/** What the chapter "Metrics and graphs" promises, against a lab that has run it. Each proof resolves with what is wrong. */
import type { BookLab } from '../book/book-lab.ts';
import { asViewer, graph, legends, search } from './graphs.ts';
import type { TestCluster } from './trials.ts';

const GRAPHS = 22;
const MEMORY_GOAL_MIB = 400;

/** A line may be this much older than the power cut, and still be lost with the memory of the server's machine. */
const LAST_SECONDS = 15;

const valueIn = (line = ''): number => Number(line.split(' ').at(-1) || Number.NaN);

export const pagesShowData = ({ paths }: BookLab): Promise<string[]> =>
  asViewer(paths, async page => {
    const titles = Object.keys(await legends(page));
    await graph(page, 'up');
    await search(page, 'unit:kubelet.service');
    return titles.length === GRAPHS ? [] : [`the page has only these graphs: ${titles.join(', ')}`];
  });

/** Who asks, for what, and the status. vmauth responds with 400 to a path that the login may not use. */
const REQUESTS = [
  'nobody api/v1/query?query=up 401',
  'nobody select/logsql/query?query=x 401',
  'nobody metrics 401',
  'nobody debug/pprof/ 401',
  'nobody api/v1/write 401',
  'nobody health/../api/v1/query?query=up 401',
  'collector api/v1/query?query=up 400',
  'collector select/logsql/query?query=x 400',
  'viewer api/v1/query?query=up 200',
  'viewer select/logsql/query?query=x 200',
  'viewer api/v1/write 400',
  'viewer insert/jsonline 400',
  'viewer api/v1/admin/tsdb/delete_series?match=none 400',
  'viewer vmui/../api/v1/admin/tsdb/delete_series?match=none 400',
];

const FROM_OUTSIDE = `cd "$KFS_PKI/cluster"
nobody() { :; }
viewer() { echo "user = viewer:$(cat metrics-password)"; }
collector() { echo "oauth2-bearer = $(cat collector-token)"; }
ask() {
  echo "$1 $2 $("$1" | visit "metrics/$2" --config - --path-as-is --no-fail --output /dev/null --write-out '%{http_code}')"
}`;

/** Prints every port of the chapter's pods that responds, with its status. */
const FROM_A_POD = `addresses=$(kubectl get pods --all-namespaces --selector='app in (victoria-metrics, victoria-logs, vlagent)' \\
  --output=jsonpath='{.items[*].status.podIP}')
trap 'kubectl delete pod stranger --namespace=metrics > /dev/null' EXIT
kubectl run stranger --namespace=metrics --restart=Never --image="registry.$KFS_DOMAIN:5000/toolbox:1.37.0" -- -c "
  for address in $addresses $KFS_ADDRESSES; do for port in 8080 8081 8426 8427 8428 8429 9100 9283 9429; do
    wget -S -T 1 -O /dev/null http://\\$address:\\$port/metrics 2>&1 | awk '/^  HTTP/ { print '\\$port', \\$2 }'
  done; done" > /dev/null 2>&1
kubectl wait pod/stranger --namespace=metrics --for=jsonpath='{.status.phase}'=Succeeded --timeout=5m > /dev/null
kubectl logs stranger --namespace=metrics`;

export async function loginsHold(lab: BookLab): Promise<string[]> {
  const asks = REQUESTS.map(line => line.replace(/(\S+) (\S+) \d+/, "ask $1 '$2'"));
  const answers = await lab.lines([FROM_OUTSIDE, ...asks].join('\n'));
  const ports = (await lab.lines(FROM_A_POD)).join(', ');
  return [
    ...REQUESTS.flatMap((line, index) => (answers[index] === line ? [] : [`${answers[index]}, not ${line}`])),
    ...(ports === '8427 401, 8427 401' ? [] : [`a pod gets these responses: ${ports}`]),
  ];
}

/** By process, in MiB: the proportional set size, which counts the pages of a shared binary once. */
export async function memoryFits(lab: BookLab): Promise<string[]> {
  const script = `ssh -F "$KFS_SSH_CONFIG" "$KFS_FIRST" sudo bash <<'EOF'
for pid in $(cat /sys/fs/cgroup/system.slice/{vmagent,node-exporter,journal-upload}.service/cgroup.procs
  pgrep '^(victoria-|vmauth|vlagent|kube-state)'); do
  echo "$(cat /proc/$pid/comm) $(awk '/^Pss:/ { print $2 / 1024 }' /proc/$pid/smaps_rollup)"
done
EOF`;
  const processes = await lab.lines(script);
  const total = processes.reduce((sum, line) => sum + valueIn(line), 0);
  return total <= MEMORY_GOAL_MIB ? [] : [`${total} MiB: ${processes.join(', ')}`];
}

/** Lets each machine write a line every second to its journal, until it stops, and to a pod's log. */
const START_TICKING = `for machine in $KFS_MACHINES; do
  ssh -n -F "$KFS_SSH_CONFIG" "$machine" "systemctl is-active tick ||
    sudo systemd-run --unit=tick awk -W interactive 'BEGIN { while (1) { print \\"tick\\"; system(\\"sleep 1\\") } }'"
done
kubectl apply --namespace=metrics --filename=- <<EOF
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: tick }
spec:
  selector: { matchLabels: { app: tick } }
  template:
    metadata: { labels: { app: tick } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: tick
          image: registry.$KFS_DOMAIN:5000/toolbox:1.37.0
          args: [-c, 'while sleep 1; do echo tick; done']
EOF
kubectl rollout status daemonset/tick --namespace=metrics --timeout=5m
for machine in $KFS_MACHINES; do
  timeout 300 sh -c 'until logsql "_time:1m machine:=$0 kubernetes.container_name:=tick" | grep .; do sleep 5; done' "$machine"
done`;

const STOP_TICKING = `kubectl delete daemonset tick --namespace=metrics --ignore-not-found
for machine in $KFS_MACHINES; do ssh -n -F "$KFS_SSH_CONFIG" "$machine" 'sudo systemctl stop tick || true'; done`;

/**
 * After `START_TICKING` and a power cut, while `machine` is still off. It waits for the servers, which may have been on
 * that machine. `cutAt` is in milliseconds since the epoch.
 */
async function afterPowerCut(lab: BookLab, machine: string, cutAt: number): Promise<string[]> {
  const cut = Math.round(cutAt / 1000);
  const lastLine = (filter: string) =>
    `logsql '_time:1h machine:=${machine} ${filter} | last by (_time)' | cut -d ' ' -f 1 | date --file=- +%s`;
  // Each collector sends its buffer at its own next retry, so the slowest one counts.
  const caughtUp = `min(tlast_over_time(node_load1{instance!="${machine}"}[1h])) > ${cut + 120}`;
  const script = `timeout 900 sh -c 'until promql "$0" | grep -q . && logsql _time:1s; do
  sleep 10; done' '${caughtUp}' > /dev/null 2>&1
${lastLine('unit:=tick.service tick')}
${lastLine('kubernetes.container_name:=tick')}
promql 'tlast_over_time(node_load1{instance="${machine}"}[1h])'
promql 'max(max_over_time(lag(node_load1{instance!="${machine}"}[10m])[10m:10s]))'`;
  const [journal = 0, pod = 0, sample = 0, others = 0] = (await lab.lines(script)).map(valueIn);
  const ages: [string, number, number][] = [
    ['the last line of the journal', cut - journal, LAST_SECONDS],
    ["the pod's last line", cut - pod, LAST_SECONDS],
    ['the last sample', cut - sample, 30 + LAST_SECONDS],
  ];
  const said = ([what, age]: (typeof ages)[number]) => `${what} is from ${Math.round(age)} s before the cut`;
  const gap = `the other machines' longest gap is ${Math.round(others)} s`;
  console.log([...ages.map(said), gap].join('; '));
  return [
    ...ages.filter(([, age, most]) => !(age > -5 && age <= most)).map(said),
    ...(others < 100 ? [] : [gap]),
  ];
}

/** The hardest case: the machine that loses its power is the one with the server for logs. */
export async function outlivesPowerCut(cluster: TestCluster): Promise<string[]> {
  await cluster.lines(START_TICKING);
  const [machine = ''] = await cluster.lines(
    "kubectl get pods --namespace=metrics --selector=app=victoria-logs --output=jsonpath='{..nodeName}'",
  );
  await cluster.kfs('lab', 'power', machine, 'cut');
  const wrong = await afterPowerCut(cluster, machine, Date.now());
  await cluster.kfs('lab', 'power', machine, 'on');
  const unwell = await cluster.whenWell('health');
  await cluster.lines(STOP_TICKING);
  return [...wrong, ...unwell];
}
