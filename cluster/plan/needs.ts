/** The memory and the disk space that a plan's chapters need, and the machines that are known to have less. */
import { formatSize } from '../../base/words.ts';
import { labPaths } from '../../lab/paths.ts';
import { readSpec } from '../../lab/schemas.ts';
import { isMet } from '../../runner/book/conditions.ts';
import { readJournal } from '../../runner/journal/read-journal.ts';
import type { StatePaths } from '../../runner/state.ts';
import { FEATURES } from '../features/all.ts';
import type { Need } from './feature.ts';
import { type Plan, SYSTEM_DISK, subjectsOf } from './plan.ts';
import type { Finding } from './rule.ts';

/** What *One machine* takes, and the 500 MiB that `kfs-free-cache` keeps free. */
const BASE: Need = { everyNode: 1024 + 500, ceph: 1024 };

/** In MiB: the memory of a node, and the data disks of a storage machine. */
export interface Sizes {
  memory: number;
  disk: number;
}

/** Without the reader's applications. The pods must still fit when one of several nodes has failed. */
export function needsOf(plan: Plan): Sizes {
  const needs = [
    BASE,
    ...FEATURES.flatMap(({ field, need }) => (need && isMet(field, plan) ? need(plan) : [])),
  ];
  const sum = (key: keyof Need) => needs.reduce((total, need) => total + (need[key] ?? 0), 0);
  const [nodes, stores] = [subjectsOf(plan, 'node').length, subjectsOf(plan, 'storage').length];
  return {
    memory: Math.ceil(sum('everyNode') + sum('oneNode') / Math.max(1, nodes - 1)),
    // Ceph keeps up to three replicas, and warns when a disk is 85 percent full.
    disk: Math.ceil((sum('ceph') * Math.min(3, stores)) / stores / 0.85),
  };
}

const size = (mebibytes: number): string => formatSize(mebibytes * 2 ** 20);

export const describeNeeds = ({ memory, disk }: Sizes): string =>
  `Without your applications, each node needs ${size(memory)} of memory, and each storage machine ${size(disk)} for Ceph.`;

/** The lab knows its machines' sizes, and the journal the memory of each machine that has run a step. */
export function shortagesOf(plan: Plan, paths: StatePaths): Finding[] {
  const [need, seen, lab] = [needsOf(plan), seenMemory(paths), readSpec(labPaths(paths.lab))?.settings];
  return plan.machines.flatMap(({ name, roles, data, power }, index) => {
    const settings = power === 'lab' ? lab : undefined;
    const lacks = (has: number | undefined, needed: number, of: string, next: string): Finding[] => {
      if (!has || has >= needed) return [];
      const what = `${name} has ${size(has)} ${of}, but the plan's chapters need ${size(needed)}`;
      return [{ path: ['machines', index], what, next: `${next}, or ask for less in the plan` }];
    };
    const more = `restart the lab with \`kfs lab down\` and \`kfs lab up --memory ${Math.ceil(need.memory / 1024 + 0.5) * 1024}\``;
    const disks = settings && !data.includes(SYSTEM_DISK) ? settings.data * 1024 * data.length : undefined;
    return [
      ...(roles.includes('node')
        ? lacks(settings?.memory ?? seen.get(name), need.memory, 'of memory', settings ? more : 'add memory')
        : []),
      ...lacks(disks, need.disk, 'for Ceph', 'create the lab with a larger `--data`'),
    ];
  });
}

function seenMemory(paths: StatePaths): Map<string, number | undefined> {
  using journal = readJournal(paths);
  const seen = [...journal.events(0, 'machine.seen')].flatMap(({ event }) =>
    event.type === 'machine.seen' ? [event] : [],
  );
  return new Map(seen.map(({ machine, memory }) => [machine, memory]));
}
