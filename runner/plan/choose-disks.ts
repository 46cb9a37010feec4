/** Which disks a machine gets that nobody has described: what it has says its initial RAM disk, the rule is here. Pure. */
import { SYSTEM_DISK } from './plan.ts';

export interface FoundDisk {
  /** The name that stays its own, with its serial number if it has one. */
  path: string;
  /** Bytes. */
  size: number;
  /** Bytes of a sector. */
  sector: number;
  /** Nothing was ever written to it, as far as one can see. */
  empty: boolean;
  /** A hard disk, not flash. */
  turns: boolean;
}

export interface Chosen {
  disk: string;
  data: string[];
}

//#region choose
const GIB = 2 ** 30;
/** The image, etcd's partition, and room for containers. */
const SYSTEM = 16 * GIB;
const DATA = 8 * GIB;
const SYSTEM_AND_DATA = 40 * GIB;

/**
 * All disks must be empty. The system gets the smallest flash disk that is large enough, or else the smallest hard disk.
 * The other disks are for data. Without any, Ceph gets a part of the system disk. A text says why there is no choice.
 */
export function chooseDisks(disks: FoundDisk[]): Chosen | string {
  if (disks.some(disk => !disk.empty))
    return `it has a disk that isn't empty, so it may be somebody's PC (${listed(disks)})`;
  const [system] = disks
    .filter(({ size, sector }) => size >= SYSTEM && sector === 512)
    .sort((a, b) => Number(a.turns) - Number(b.turns) || a.size - b.size || (a.path < b.path ? -1 : 1));
  if (!system)
    return `it has no empty disk of ${SYSTEM / GIB} GiB with sectors of 512 bytes (${listed(disks)})`;
  const data = disks.filter(disk => disk !== system && disk.size >= DATA).map(({ path }) => path);
  if (data.length === 0 && system.size >= SYSTEM_AND_DATA) data.push(SYSTEM_DISK);
  return { disk: system.path, data: data.sort() };
}
//#endregion

const listed = (disks: FoundDisk[]): string =>
  disks
    .map(({ path, size, empty }) => `${path}, ${Math.round(size / GIB)} GiB, ${empty ? 'empty' : 'in use'}`)
    .join('; ') || 'no disk at all';
