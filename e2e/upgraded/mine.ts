import type { BookLab } from '../book/book-lab.ts';

const WORD = 'kept from the first edition';

/** How to read each thing: what the reader has put in, and what only a new cluster would change. */
const PLACES: Record<string, (lab: BookLab) => Promise<string>> = {
  'a Secret': lab =>
    lab.kubectl('get', 'secret', 'mine', '--namespace=book', '--output=jsonpath={.data.word}'),
  'a file in a volume': lab => lab.inPod('deployment/writer', 'cat', '/desk/mine'),
  'an entry in a database': lab => lab.inPod('ledger-0', '/etcdctl', 'get', 'mine', '--print-value-only'),
  'an image in the registry': lab => lab.root(`${REGISTRY}\ncrane digest localhost:5001/mine:1\n${CLOSED}`),
  'the machine': lab => lab.root('cat /etc/machine-id'),
  "etcd's cluster": lab =>
    lab.root('kfs-etcdctl endpoint status --write-out=json | jq .[0].Status.header.cluster_id'),
  "Ceph's cluster": lab => lab.root('ceph fsid'),
};

/** The registry takes images at its other door, which is opened for this. */
const REGISTRY = `set -e
export SSL_CERT_FILE=/etc/kfs/services-ca.crt SSL_CERT_DIR=/nonexistent
systemctl start registry-fill.service
until curl --silent --output /dev/null --cacert "$SSL_CERT_FILE" https://localhost:5001/v2/; do sleep 1; done`;
const CLOSED = 'systemctl stop registry-fill.service';

export async function putIn(lab: BookLab): Promise<void> {
  await lab.kubectl('create', 'secret', 'generic', 'mine', '--namespace=book', `--from-literal=word=${WORD}`);
  await lab.inPod('deployment/writer', 'sh', '-c', `echo '${WORD}' > /desk/mine && sync`);
  await lab.inPod('ledger-0', '/etcdctl', 'put', 'mine', WORD);
  await storeImage(lab, 'n1', 'mine:1');
}

/** Through the registry of this machine, into the images that all machines share. */
export async function storeImage(lab: BookLab, machine: string, name: string): Promise<void> {
  const store = `${REGISTRY}\ncrane copy localhost:5001/pause:1.0.0 localhost:5001/${name}\n${CLOSED}`;
  await lab.root(store, machine);
}

/** Each thing as it is now; rejects when one can't be read. */
export async function lookAt(lab: BookLab): Promise<Record<string, string>> {
  const seen: Record<string, string> = {};
  for (const [what, read] of Object.entries(PLACES)) {
    seen[what] = (await read(lab)).trim();
    if (seen[what] === '') throw new Error(`${what} is empty`);
  }
  return seen;
}

export const differences = (before: Record<string, string>, after: Record<string, string>): string[] =>
  Object.keys(before)
    .filter(what => before[what] !== after[what])
    .map(what => `${what} was “${before[what]}”, and is “${after[what]}”`);
