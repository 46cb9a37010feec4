/** The manifests that `kfs app add` writes. The reader owns and edits them, so they are text with comments. */
import { type Plan, subjectsOf } from '../../plan/plan.ts';

export interface Workload {
  image: string;
  port: number;
  /** Where it's mounted. */
  volume?: string | undefined;
  /** The image of PostgreSQL. */
  database?: string | undefined;
  root?: boolean | undefined;
}

const LEAVES_EARLY =
  '{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 10 }';

const from = (namespace: string) =>
  `{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: ${namespace} } } }`;

const only = (condition: unknown, lines: string): string => (condition ? lines : '');

export function manifestsOf(name: string, workload: Workload, plan: Plan): string {
  const { image, port, volume, database, root } = workload;
  const nodes = subjectsOf(plan, 'node').length;
  const hosts = [plan.domain, plan.applications?.public?.domain ?? []].flat().map(one => `${name}.${one}`);
  const head = (apiVersion: string, kind: string, own = name) => `---
apiVersion: ${apiVersion}
kind: ${kind}
metadata: { name: ${own}, namespace: ${name} }
spec:`;

  const strategy = volume
    ? `# The old pod stops before the new one starts, so the volume never has two writers.
  strategy: { type: Recreate }`
    : 'strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }';
  const user = 'runAsNonRoot: true, runAsUser: 65534, runAsGroup: 65534, ';
  const deployment = `${head('apps/v1', 'Deployment')}
  replicas: ${volume || nodes < 2 ? 1 : 2}
  ${strategy}
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata:
      labels: { app: ${name} }
      # For your own metrics, add a port named metrics to the container.
      annotations: { prometheus.io/scrape: "true" }
    spec:
      enableServiceLinks: false
      securityContext: { ${only(!root, user)}seccompProfile: { type: RuntimeDefault }${only(
        volume,
        ',\n        fsGroup: 65534, fsGroupChangePolicy: OnRootMismatch',
      )} }
      # The pod leaves a failed machine early. Remove this if you add a volume whose class isn't block.
      tolerations:
        - ${LEAVES_EARLY}${only(
          !volume,
          `
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector: { matchLabels: { app: ${name} } }
          matchLabelKeys: [pod-template-hash]`,
        )}
      containers:
        - name: ${name}
          image: "${image}"
          ports: [{ name: http, containerPort: ${port} }]
          env:
            - { name: PORT, value: "${port}" }${only(
              database,
              `
            # The Secret also has the keys host, port, dbname, user, and password.
            - { name: DATABASE_URL, valueFrom: { secretKeyRef: { name: db-app, key: uri } } }`,
            )}
          readinessProbe: { tcpSocket: { port: http }, periodSeconds: 2, timeoutSeconds: 5 }
          resources: { requests: { cpu: 10m, memory: 64Mi } }
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [${root ? 'NET_RAW' : 'ALL'}] } }
          ${
            volume
              ? `volumeMounts: [{ name: data, mountPath: ${volume} }]
      volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]`
              : `# An old pod keeps serving until the ingress controller has removed it.
          lifecycle: { preStop: { sleep: { seconds: 10 } } }`
          }`;

  const network = `${head('v1', 'Service')}
  selector: { app: ${name} }
  ports: [{ port: 80, targetPort: http }]
${head('gateway.networking.k8s.io/v1', 'HTTPRoute')}
  parentRefs: [{ name: front-door, namespace: front-door, sectionName: https }]
  hostnames: [${hosts.join(', ')}]
  rules: [{ backendRefs: [{ name: ${name}, port: 80 }] }]
${head('networking.k8s.io/v1', 'NetworkPolicy')}
  podSelector: {}
  ingress:
    - from: [{ podSelector: {} }]
    - from: [${from('metrics')}]
    - from: [${from('front-door')}]
      ports: [{ port: ${port} }]${only(database, `\n    - from: [${from('cnpg-system')}]\n      ports: [{ port: 8000 }]`)}`;

  const claim = `${head('v1', 'PersistentVolumeClaim', 'data')}
  storageClassName: block
  accessModes: [ReadWriteOncePod]
  resources: { requests: { storage: 4Gi } }`;

  // With two instances, writes would wait whenever either one is down.
  const instances =
    nodes < 3
      ? 'instances: 1\n  enablePDB: false'
      : `instances: 3
  postgresql:
    synchronous: { method: any, number: 1, failoverQuorum: true }
    parameters: { max_slot_wal_keep_size: 1GB }`;
  const cluster = `${head('postgresql.cnpg.io/v1', 'Cluster', 'db')}
  ${instances}
  imageName: ${database}
  storage: { storageClass: block, size: 4Gi }
  # Without a request, the database would be evicted before its application.
  resources: { requests: { cpu: 10m, memory: 128Mi } }
  smartShutdownTimeout: 0
  affinity:${only(
    nodes >= 3,
    `
    # Two instances never share a machine, so the next failure, too, takes only one.
    podAntiAffinityType: required`,
  )}
    tolerations:
      - ${LEAVES_EARLY}`;

  return `${[deployment, network, volume && claim, database && cluster].filter(Boolean).join('\n')}\n`;
}
