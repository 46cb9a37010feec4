/**
 * Which disk is usable and which is best, for plans from reports and for zero touch. The report and the installer read
 * the same limits. Pure.
 */
import { formatSize } from '../../base/words.ts';
import LIMITS from '../../software/os-image/dracut/35kfs/disk-limits.json' with { type: 'json' };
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
  /** Also true of every disk on USB. */
  removable?: boolean;
  smart?: 'good' | 'failing' | 'unknown';
}

export interface Chosen {
  disk: string;
  data: string[];
}

/** `shared`: a system disk of which Ceph gets a partition. */
export type Use = 'system' | 'shared' | 'data';

const GIB = 2 ** 30;

const isUpgradable = ({ size }: FoundDisk): boolean => size >= LIMITS.upgradableGiB * GIB;

/** Why the disk can't serve this use, even if the reader names it. */
export function unfit(disk: FoundDisk, use: Use): string | undefined {
  if (use !== 'data' && disk.sector !== LIMITS.bootSectorBytes)
    return `has sectors of ${disk.sector} bytes, but a system disk needs ${LIMITS.bootSectorBytes}`;
  const least = LIMITS[`${use}GiB`];
  const what = {
    system: 'a system disk',
    shared: 'a disk for both the system and Ceph',
    data: 'a data disk',
  }[use];
  return disk.size < least * GIB ? `has ${formatSize(disk.size)}, but ${what} needs ${least} GiB` : undefined;
}

/** Why kfs never chooses the disk by itself. */
const unsound = ({ removable, smart }: FoundDisk): string | undefined =>
  smart === 'failing' ? 'expects to fail (SMART)' : removable ? 'is removable or on USB' : undefined;

/** The first criterion in which two disks differ decides, and the lower value wins. */
const CRITERIA: [why: string, value: (disk: FoundDisk) => number | string][] = [
  ['it has room for OS upgrades', disk => Number(!isUpgradable(disk))],
  ["it's an SSD", disk => Number(disk.turns)],
  ["it's smaller, which leaves the larger disk for data", disk => disk.size],
  ['the two are alike, and its name comes first', disk => disk.path],
];

/** The other disks, unless they're so small (like a laptop's cache) that a part of the system disk is far better. */
function dataDisks(system: FoundDisk, others: FoundDisk[]): string[] {
  const data = others.filter(disk => !unsound(disk) && !unfit(disk, 'data'));
  const total = data.reduce((sum, { size }) => sum + size, 0);
  const isTiny = total < LIMITS.upgradableGiB * GIB && total < system.size / 4;
  return isTiny && !unfit(system, 'shared') ? [SYSTEM_DISK] : data.map(({ path }) => path).sort();
}

const deciding = (a: FoundDisk, b: FoundDisk) => CRITERIA.find(([, value]) => value(a) !== value(b));

function bestFirst(a: FoundDisk, b: FoundDisk): number {
  const value = deciding(a, b)?.[1];
  return value ? (value(a) < value(b) ? -1 : 1) : 0;
}

/**
 * Chooses among disks that may all be overwritten. With `data`, only the system disk is chosen. The notes say why. A
 * text says why there is no choice.
 */
export function chooseDisks(disks: FoundDisk[], data?: string[]): (Chosen & { notes: string[] }) | string {
  const obstacle = (disk: FoundDisk) =>
    unsound(disk) ?? unfit(disk, data?.includes(SYSTEM_DISK) ? 'shared' : 'system');
  const [system, second] = disks.filter(disk => !obstacle(disk)).sort(bestFirst);
  if (!system)
    return `it has no usable system disk (${disks.map(disk => `${disk.path} ${obstacle(disk)}`).join('; ') || 'no disk at all'})`;
  const why = second && deciding(system, second)?.[0];
  const notes = [
    why
      ? `${system.path} is a better system disk than ${second.path}, because ${why}`
      : `${system.path} is the only disk that can hold the system`,
  ];
  if (data) return { disk: system.path, data, notes };
  const others = disks.filter(disk => disk !== system);
  const chosen = dataDisks(system, others);
  for (const disk of others.filter(({ path }) => !chosen.includes(path))) {
    const reason =
      unsound(disk) ??
      unfit(disk, 'data') ??
      `has only ${formatSize(disk.size)}, so a part of the system disk is better`;
    notes.push(`${disk.path} stays unused, because it ${reason}`);
  }
  if (chosen.length === 0) notes.push(`there is no room for Ceph: ${system.path} ${unfit(system, 'shared')}`);
  return { disk: system.path, data: chosen, notes };
}

/** What these disks will cost later, whoever has chosen them. */
export function diskWarnings(disks: FoundDisk[], chosen: Chosen): string[] {
  return disks.flatMap(disk => {
    const isSystem = disk.path === chosen.disk;
    if (!isSystem && !chosen.data.includes(disk.path)) return [];
    return [
      unsound(disk),
      isSystem &&
        !isUpgradable(disk) &&
        `has less than ${LIMITS.upgradableGiB} GiB, so \`kfs upgrade --os\` will refuse the machine, and Ceph's monitor gets no partition`,
      isSystem && disk.turns && "reports that it's a hard disk, which slows down etcd",
      disk.path.startsWith('/dev/disk/by-path/') && 'is named by its port, so leave the disk there',
      /^\/dev\/(sd|vd|nvme|mmcblk)/.test(disk.path) &&
        'is a name that can change at each boot, or when you remove the USB stick. Prefer one in /dev/disk',
    ].flatMap(text => (text ? `warning: ${disk.path} ${text}` : []));
  });
}
