/** An update reads many files, and the kubelet counts their cache as used memory. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { BookLab } from '../book/book-lab.ts';

/** Below this, the step `node-cache` acts. */
const ENOUGH_MIB = 500;
const PATIENCE_MS = 60_000;
const FILE = '/var/lib/containerd/cached';
const BALLAST = '/dev/shm/ballast';

/** A cached file, then memory that is really in use, until less than enough is left but the kubelet ends no pod yet. */
const FILL = `set -e
systemctl stop kfs-free-cache.service
dd if=/dev/zero of=${FILE} bs=1M count=400 conv=fsync status=none
until test "$(awk '/^MemTotal/ { m = $2 } /^(Active|Inactive.anon.):/ { m -= $2 } END { print m }' /proc/meminfo)" -lt 430000; do
  head --bytes=20M /dev/zero >> ${BALLAST}
  cat ${FILE} > /dev/null
done`;

/** What is wrong: the kubelet must see the shortage, and then see it end when the book's program runs. */
export async function cacheIsFreed(lab: BookLab): Promise<string[]> {
  try {
    await lab.root(FILL);
    if (!(await kubeletSees(lab, left => left < ENOUGH_MIB))) return ['the kubelet saw no shortage'];
    await lab.root('systemctl start kfs-free-cache.service');
    return (await kubeletSees(lab, left => left > ENOUGH_MIB)) ? [] : ['the kubelet still sees a shortage'];
  } finally {
    await lab.root(`rm --force ${FILE} ${BALLAST}; systemctl start kfs-free-cache.service`);
  }
}

async function kubeletSees(lab: BookLab, isExpected: (leftMiB: number) => boolean): Promise<boolean> {
  for (const end = Date.now() + PATIENCE_MS; Date.now() < end; await sleep(2000)) {
    const { node } = JSON.parse(await lab.kubectl('get', '--raw', '/api/v1/nodes/n1/proxy/stats/summary'));
    if (isExpected(node.memory.availableBytes / 2 ** 20)) return true;
  }
  return false;
}
