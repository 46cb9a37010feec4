/** Tests of a finished cluster that need a computer outside it: the router, and a NAS. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { type BookLab, KFS } from './book-lab.ts';

/** From now on, the router counts the packets that it gets for pods and Services. Repeating it keeps the counts. */
export async function countStrayPackets(lab: BookLab): Promise<void> {
  const { pods, services } = lab.plan;
  const rules = [
    'add table netdev strays',
    'add chain netdev strays router { type filter hook ingress device br0 priority filter; }',
    `add rule netdev strays router ip daddr { ${pods}, ${services} } counter`,
  ];
  await lab.kfs('lab', 'exec', '--', 'nft', rules.join('; '));
}

/** The counters that have seen a packet. */
export async function strayPackets(lab: BookLab): Promise<string[]> {
  const table = await lab.kfs('lab', 'exec', '--', 'nft', 'list', 'table', 'netdev', 'strays');
  const counters = table.split('\n').filter(line => line.includes('counter'));
  if (counters.length === 0) return ['the router counts nothing'];
  return counters.filter(line => !line.includes('packets 0 ')).map(line => line.trim());
}

const exportsIn = (directory: string) => `
NFS_CORE_PARAM { Protocols = 4; Enable_NLM = false; Enable_RQUOTA = false; Enable_UDP = false; }
NFSV4 { Graceless = true; RecoveryRoot = "${directory}"; Only_Numeric_Owners = true; }
EXPORT {
  Export_Id = 1; Path = /photos; Pseudo = /photos; Access_Type = RW; Squash = None; SecType = sys;
  FSAL { Name = MEM; }
}
MEM { Inode_Size = 4096; }
`;

/** The page's volume, with two pods: one writes a file, and the other reads it. */
const mountsPhotos = (nas: string, image: string) => `
trap 'kubectl delete namespace/nas persistentvolume/photos' EXIT
kubectl create namespace nas
kubectl wait serviceaccount/default --namespace=nas --for=create
kubectl apply --filename=- <<EOF
apiVersion: v1
kind: PersistentVolume
metadata: { name: photos }
spec:
  capacity: { storage: 1Ti }
  accessModes: [ReadWriteMany]
  mountOptions: [nfsvers=4.1]
  nfs: { server: ${nas}, path: /photos }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: photos, namespace: nas }
spec:
  storageClassName: ""
  volumeName: photos
  accessModes: [ReadWriteMany]
  resources: { requests: { storage: 1Ti } }
EOF
run() {
  kubectl apply --filename=- <<EOF
apiVersion: v1
kind: Pod
metadata: { name: $1, namespace: nas }
spec:
  restartPolicy: Never
  containers:
    - name: shell
      image: ${image}
      command: [sh, -ec, "$2"]
      securityContext: { runAsUser: 0 }
      volumeMounts: [{ name: photos, mountPath: /photos }]
  volumes: [{ name: photos, persistentVolumeClaim: { claimName: photos } }]
EOF
  kubectl wait "pod/$1" --namespace=nas --for=jsonpath='{.status.phase}'=Succeeded --timeout=3m ||
    { kubectl events --namespace=nas; kubectl describe nodes | grep --after-context=2 ^Taints; false; }
}
run writer 'echo summer > /photos/album'
run reader 'grep summer /photos/album'`;

/** A real NFS server on the router's address plays the NAS. Rejects if a pod can't use it. */
export async function podsMountNas({ state, plan, signal }: BookLab): Promise<void> {
  const { network, domain } = plan;
  const file = (name: string) => join(state, `nas.${name}`);
  writeFileSync(file('conf'), exportsIn(state));
  const server = ['ganesha.nfsd', '-F', '-f', file('conf'), '-p', file('pid'), '-L', file('log')];
  const ended = new AbortController();
  const serving = execa({
    cancelSignal: ended.signal,
    reject: false,
  })`${KFS} --state ${state} lab exec -- ${server}`;
  try {
    await execa('bash', ['-ec', mountsPhotos(network.router, `registry.${domain}:5000/toolbox:1.37.0`)], {
      env: { PATH: `${join(state, 'bin')}:${process.env.PATH}` },
      cancelSignal: signal,
    });
  } finally {
    ended.abort();
    await serving;
  }
}
