/** What a trace looks for, in the order of cause and effect: who acts, what that means, and which line proves it. */
import type { Line } from './evidence.ts';
import { type Facts, READY, type Version, valueAt } from './facts.ts';
import type { ObjectChange, TraceEvent } from './model.ts';
import { field, printable } from './quote.ts';
import { NAME } from './workload.ts';

export interface Stage
  extends Pick<TraceEvent, 'id' | 'lane' | 'to' | 'after' | 'watched' | 'title' | 'text' | 'step'> {
  /** The line that proves it. Absent if there is none, or none yet. */
  line?: Line | undefined;
  marks?: RegExp[];
  change?: ObjectChange | undefined;
  summary?: TraceEvent['summary'];
  /** What the trace waits for. Absent if this never leaves evidence of its own. */
  awaited?: string;
  /** The service that does it. */
  unit?: string;
}

export const ENDPOINT_READY = 'endpoints.0.conditions.ready';
const REQUEST = ['verb', 'username', 'resource'].map(field);
const MANAGER = {
  lane: 'Controllers',
  to: 'API server',
  watched: true,
  step: 'control-manager-unit',
  unit: 'kube-controller-manager.service',
} as const;
const RUNTIME = {
  lane: 'containerd',
  to: 'Your pod',
  step: 'base-containerd-start',
  unit: 'containerd.service',
} as const;

export const stagesOf = (facts: Facts): Stage[] => [
  ...request(facts),
  ...controlPlane(facts),
  ...node(facts),
  ...service(facts),
];

function request(facts: Facts): Stage[] {
  const audit = facts.write('create deployments')?.line;
  const deployment = facts.version('Deployment');
  const revision = new RegExp(`"CreateRevision" : ${deployment?.object.metadata.resourceVersion}\\b`);
  return [
    {
      id: 'apply',
      lane: 'You',
      to: 'API server',
      title: 'You run kubectl apply',
      text: 'You describe what you want: one copy of a web server (a Deployment), and a name for it (a Service). You don’t say where it should run, or how to start it.',
      step: 'control-kubectl',
      line: facts.lines('kubectl')[0],
      awaited: 'kubectl to send the request',
    },
    {
      id: 'authentication',
      lane: 'API server',
      after: 'apply',
      title: 'The API server checks who you are',
      text: 'Every request goes to the API server. It reads your name from the certificate that kubectl presents, which is called authentication.',
      step: 'control-apiserver-unit',
      line: audit,
      marks: [...REQUEST, /"groups":\[[^\]]*\]/],
      awaited: 'the API server to accept the request',
    },
    {
      id: 'authorization',
      lane: 'API server',
      after: 'authentication',
      title: 'It checks what you may do',
      text: 'A rule must allow you to create Deployments here. These rules are called role-based access control (RBAC).',
      step: 'control-first-rules',
      line: untimed(audit),
      marks: ['decision', 'reason'].map(name => field(`authorization.k8s.io/${name}`)),
      awaited: 'the API server to allow the request',
    },
    {
      id: 'admission',
      lane: 'API server',
      after: 'authorization',
      title: 'It inspects the Deployment',
      text: 'Admission controllers can change or reject an object before it’s stored. Here, all of them agree, which leaves no line in a log.',
      step: 'control-admission',
    },
    {
      id: 'stored',
      lane: 'API server',
      to: 'etcd',
      after: 'admission',
      title: 'It stores the Deployment in etcd',
      text: 'etcd is the cluster’s database, and gives each change a number, its revision. kubectl now reports “created”, although nothing is running yet.',
      step: 'etcd-start',
      line: facts.lines('etcd').find(({ text }) => revision.test(text)) ?? deployment?.line,
      marks: [/"Key" : .*/, revision, field('resourceVersion')],
      change: changeOf(deployment, ['spec.replicas', 'spec.template.spec.containers.0.image']),
      summary: { of: 'Deployment', text: 'wants 1 pod' },
      awaited: 'the API server to store the Deployment',
    },
    {
      id: 'service',
      lane: 'API server',
      to: 'etcd',
      after: 'stored',
      title: 'The Service gets an address',
      text: `Your second object passes the same checks, and gets a virtual address, its ClusterIP. No ready pod is behind that address yet.`,
      step: 'control-apiserver-unit',
      line: facts.write('create services')?.line ?? facts.version('Service')?.line,
      marks: [...REQUEST, field('clusterIP')],
      change: changeOf(facts.version('Service'), ['spec.selector.app', 'spec.clusterIP']),
      summary: { of: 'Service', text: 'no ready pod' },
      awaited: 'the API server to store the Service',
    },
  ];
}

function controlPlane(facts: Facts): Stage[] {
  const [replicaSet, pod] = [facts.version('ReplicaSet'), facts.version('Pod')];
  const bound = facts.version('Pod', 'spec.nodeName');
  const owner = 'metadata.ownerReferences.0.kind';
  return [
    {
      ...MANAGER,
      id: 'replicaset',
      after: 'stored',
      title: 'A controller creates a ReplicaSet',
      text: 'Controllers are programs that watch the API for work. This one sees your new Deployment and creates a ReplicaSet, which keeps count of the copies.',
      line: facts.write('create replicasets')?.line ?? replicaSet?.line,
      marks: REQUEST,
      change: changeOf(replicaSet, [owner, 'spec.replicas']),
      summary: { of: 'ReplicaSet', text: 'wants 1 pod' },
      awaited: 'the Deployment controller to create a ReplicaSet',
    },
    {
      ...MANAGER,
      id: 'pod',
      after: 'replicaset',
      title: 'Another controller creates a pod',
      text: 'Each copy of your web server runs as a pod. The ReplicaSet controller wants one and counts none, so it creates one, which so far is only a record in etcd.',
      line: facts.write('create pods')?.line ?? pod?.line,
      marks: REQUEST,
      change: changeOf(pod, [owner, 'status.phase']),
      summary: { of: 'Pod', text: 'has no node' },
      awaited: 'the ReplicaSet controller to create a pod',
    },
    {
      id: 'binding',
      lane: 'Scheduler',
      to: 'API server',
      after: 'pod',
      watched: true,
      title: 'The scheduler chooses a node',
      text: `A node is a machine that runs pods, and the scheduler watches for pods without one. It finds room on ${facts.node ?? 'one'}, and only writes that name into the pod.`,
      step: 'control-scheduler-unit',
      unit: 'kube-scheduler.service',
      line: facts.write('create pods/binding')?.line ?? bound?.line,
      marks: [field('username'), field('subresource'), /"target":\{[^}]*\}/, field('nodeName')],
      change: changeOf(bound, ['spec.nodeName'], pod),
      summary: { of: 'Pod', text: `assigned to ${facts.node ?? 'a node'}` },
      awaited: 'the scheduler to choose a node',
    },
  ];
}

function node(facts: Facts): Stage[] {
  const name = facts.node ?? 'its node';
  const pod = (path: string, wanted?: string) => facts.version('Pod', path, wanted);
  const container = /\w+$/.exec(facts.value('Pod', 'status.containerStatuses.0.containerID') ?? '')?.[0];
  const [pulled] = facts.events('reason', 'Pulled');
  const wasPresent = valueAt(pulled?.object, 'message')?.includes('already present');
  const ready = pod(READY, 'True');
  return [
    {
      id: 'kubelet',
      lane: 'kubelet',
      to: 'containerd',
      after: 'binding',
      watched: true,
      title: 'The kubelet sees its new pod',
      text: 'Each node has an agent, the kubelet, which watches for pods with its node’s name. It asks the container runtime, containerd, to prepare a place for this one, its sandbox.',
      step: 'node-kubelet',
      unit: 'kubelet.service',
      line: facts.onNode('containerd', 'RunPodSandbox', facts.pod) ?? pod('status.startTime')?.line,
      marks: [/RunPodSandbox for \S+/, field('startTime')],
      awaited: `the kubelet on ${name} to start the pod`,
    },
    {
      ...RUNTIME,
      id: 'network',
      after: 'kubelet',
      title: 'The pod gets an IP address',
      text: 'containerd runs a network plugin (CNI). The plugin connects the pod to the node with a virtual cable, picks an address, and adds a route to it.',
      step: 'node-cni',
      line:
        facts
          .lines('route')
          .find(({ machine, text }) => machine === facts.node && text.startsWith(`${facts.podIp} `)) ??
        pod('status.podIP')?.line,
      marks: [/^\S+ dev \S+/, field('podIP')],
      awaited: 'containerd to create the pod’s sandbox and network',
    },
    {
      ...RUNTIME,
      id: 'sandbox',
      after: 'network',
      title: 'The sandbox is ready',
      text: 'The sandbox is the environment that a pod’s containers share, including its network. A tiny process that only sleeps keeps it alive.',
      line:
        facts.onNode('containerd', 'returns sandbox id', facts.pod) ??
        pod('status.conditions.PodReadyToStartContainers.status', 'True')?.line,
      marks: [/RunPodSandbox/, /returns sandbox id \\"\w{12}/, /"type":"PodReadyToStartContainers"/],
      awaited: 'containerd to create the pod’s sandbox',
    },
    {
      id: 'image',
      lane: 'kubelet',
      to: 'containerd',
      after: 'sandbox',
      title: 'The kubelet asks for the image',
      text: `An image holds a container’s files. ${wasPresent ? 'This one is already on the node, so nothing is downloaded.' : 'containerd downloads it from the registry, unless the node already has it.'}`,
      step: 'base-registry-fill',
      line: pulled && { ...pulled.line, ...timeOfEvent(pulled) },
      marks: [field('reason'), field('message')],
      awaited: 'containerd to get the image',
    },
    {
      ...RUNTIME,
      id: 'container',
      after: 'image',
      title: 'containerd starts the container',
      text: 'Your web server is now running. It’s an ordinary Linux process, with its own view of the files and the network.',
      line:
        facts.onNode('containerd', 'StartContainer', container, 'returns successfully') ??
        facts.events('reason', 'Started')[0]?.line,
      marks: [/StartContainer for \\"\w{12}/, /returns successfully/, field('message')],
      summary: { of: 'Pod', text: `started on ${name}` },
      awaited: 'containerd to start the container',
    },
    {
      id: 'probe',
      lane: 'kubelet',
      to: 'Your pod',
      after: 'container',
      title: 'The kubelet tests the web server',
      text: 'A running process may not be able to serve yet, so the kubelet sends it a request, the readiness probe. It reports only the probes that fail.',
      step: 'node-kubelet',
    },
    {
      id: 'ready',
      lane: 'kubelet',
      to: 'API server',
      after: 'probe',
      title: 'The kubelet reports the pod as ready',
      text: 'It writes what it has found into the pod’s status. Other components learn about the pod only from there.',
      step: 'node-kubelet',
      line: facts.write('patch pods/status', patch => valueAt(patch, READY) === 'True')?.line ?? ready?.line,
      marks: [field('username'), field('subresource'), /"status":"True","type":"Ready"/],
      change: changeOf(ready, ['status.phase', 'status.podIP', READY], pod('spec.nodeName')),
      summary: { of: 'Pod', text: `ready on ${name}` },
      awaited: 'the kubelet to report the pod as ready',
    },
  ];
}

function service(facts: Facts): Stage[] {
  const slice = facts.version('EndpointSlice', ENDPOINT_READY, 'true');
  const isReady = (request: unknown) => valueAt(request, ENDPOINT_READY) === 'true';
  const write =
    facts.write('create endpointslices', isReady) ?? facts.write('update endpointslices', isReady);
  return [
    {
      ...MANAGER,
      id: 'endpoint',
      after: 'ready',
      title: 'A controller adds the pod to the Service',
      text: 'The EndpointSlice controller sees a ready pod with the label that the Service selects. It marks the pod’s address as ready in the Service’s list, an EndpointSlice.',
      line: write?.line ?? slice?.line,
      marks: [field('username'), /"addresses":\[[^\]]*\]/, field('ready')],
      change: changeOf(slice, ['endpoints.0.addresses.0', ENDPOINT_READY], facts.version('EndpointSlice')),
      summary: { of: 'Service', text: '1 ready pod' },
      awaited: 'the EndpointSlice controller to list the pod',
    },
    {
      id: 'rule',
      lane: 'kube-proxy',
      after: 'endpoint',
      watched: true,
      title: 'kube-proxy writes a forwarding rule',
      text: 'kube-proxy watches these lists on every node. It tells the kernel to send connections for the Service’s address to the pod.',
      step: 'node-proxy',
      unit: 'kube-proxy.service',
      line: ruleOf(facts),
      marks: [/dnat .*/],
      awaited: 'kube-proxy to write its rule',
    },
    {
      id: 'dns',
      lane: 'You',
      to: 'CoreDNS',
      after: 'service',
      title: 'You look up the Service’s name',
      text: `CoreDNS, the cluster’s name server, has been watching Services, too. It resolves the name \`${NAME}\` to the ClusterIP.`,
      step: 'node-dns',
      line: facts.lines('dns').findLast(({ text }) => text.endsWith(`: A ${facts.clusterIp}`)),
      marks: [/^\S+/, /A \S+$/],
      awaited: 'CoreDNS to resolve the Service’s name',
    },
    {
      id: 'response',
      lane: 'Your pod',
      to: 'You',
      after: 'rule',
      title: 'The pod responds',
      text: 'You connect to the ClusterIP, the kernel applies the rule, and the pod responds with its name. Your request doesn’t pass through the API server.',
      step: 'node-web',
      line: responseOf(facts),
      marks: [/^HTTP.*/, /\S+$/],
      awaited: 'the pod to respond',
    },
  ];
}

export const ruleOf = (facts: Facts): Line | undefined => facts.onNode('nft', 'add ', 'dnat', facts.podIp);

/** Only the pod's own name proves that the pod has responded. */
export const responseOf = (facts: Facts): Line | undefined =>
  facts.lines('curl').find(({ text }) => /^HTTP\S+ 200/.test(text) && text.trim().endsWith(`\n${facts.pod}`));

function untimed(line: Line | undefined): Line | undefined {
  if (!line) return undefined;
  const { at: _at, ...rest } = line;
  return rest;
}

/** An Event's timestamps have whole seconds, but its name ends with the same time in nanoseconds. */
function timeOfEvent({ object }: Version): Pick<Line, 'at' | 'machine'> {
  const at = Number.parseInt(object.metadata.name.split('.').at(-1)!, 16) / 1e6;
  const machine = valueAt(object, 'source.host');
  const agrees = Math.abs(at - Date.parse(valueAt(object, 'firstTimestamp') ?? '')) < 1000;
  return agrees && machine ? { at, machine } : {};
}

function changeOf(now: Version | undefined, paths: string[], earlier?: Version): ObjectChange | undefined {
  if (!now) return undefined;
  const { kind, metadata } = now.object;
  const fields = paths.flatMap(path => {
    const before = earlier === now ? undefined : valueAt(earlier?.object, path);
    const after = valueAt(now.object, path);
    if (before === after) return [];
    return {
      path: path.replace(/\.(\d+|Ready)\b/g, '[$1]'),
      ...(before && { before: printable(before) }),
      ...(after && { after: printable(after) }),
    };
  });
  return { kind, name: printable(metadata.name), revision: printable(metadata.resourceVersion), fields };
}
