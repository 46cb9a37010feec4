import type { BookLab } from '../book/book-lab.ts';

const WORD = 'kept in the volume of the script';
const MACHINES = ['n1', 'n2', 'n3'];

const FILES = [
  '/usr/local/sbin/kfs-rbd',
  '/usr/libexec/kubernetes/kubelet-plugins/volume/exec/kfs~rbd',
  '/etc/ceph/ceph.client.book.keyring',
];

const inPod = async (lab: BookLab, script: string): Promise<string> =>
  (await lab.inPod('deployment/single', 'sh', '-c', script)).trim();

const machineOfPod = (lab: BookLab): Promise<string> => inPod(lab, 'echo "$MACHINE"');

export async function writeToScriptVolume(lab: BookLab): Promise<void> {
  await inPod(lab, `echo '${WORD}' > /data/mine && sync`);
}

/** What is wrong: a node without the script, as a new one is, must get it from the book, and then mount the volume. */
export async function followsToNewNode(lab: BookLab): Promise<string[]> {
  const driver = await lab.kubectl('get', 'pv/single', '--output=jsonpath={.spec.flexVolume.driver}');
  if (driver !== 'kfs/rbd') return [`the volume has the driver “${driver}”`];
  const fenced = await lab.kubectl('get', 'pvc', '--namespace=book', '--selector=kfs/fenced', '-o', 'name');
  if (!fenced.includes('/single')) return ["the claim lacks its label, so its pod can't leave a silent node"];
  const former = await machineOfPod(lab);
  const target = MACHINES.findLast(machine => machine !== former)!;
  await lab.root(`rm --recursive ${FILES.join(' ')}`, target);
  await lab.kfs('run', 'storage-older-volumes', '--on', target, '--force');
  await sendPod(lab, former, target);
  const seen = `${await inPod(lab, 'cat /data/mine')} on ${await machineOfPod(lab)}`;
  return seen === `${WORD} on ${target}` ? [] : [`the pod shows “${seen}”`];
}

async function sendPod(lab: BookLab, former: string, target: string): Promise<void> {
  const others = MACHINES.filter(machine => machine !== target);
  await lab.kubectl('cordon', ...others);
  try {
    await lab.kubectl('drain', former, '--pod-selector=app=single');
    await lab.kubectl('rollout', 'status', 'deployment/single', '--namespace=book', '--timeout=5m');
  } finally {
    await lab.kubectl('uncordon', ...others);
  }
}
