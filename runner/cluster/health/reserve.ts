/** Answers "can I lose a machine now?". What isn't known counts as missing. */

import { isClean } from './ceph.ts';
import type { MachineHealth } from './model.ts';
import { isCurrent } from './reading.ts';
import { hasCurrentStatus, type Seen } from './seen.ts';
import { count } from './words.ts';

/** The steps of Scale out whose work no reading shows, and what holds without them. */
export const RESERVE_STEPS = {
  'scale-keepalived': 'the API’s address can’t move',
  'scale-spread': 'the cluster’s own pods aren’t spread',
};

export const unbuiltReserves = ({ workstation }: Seen): string[] =>
  Object.entries(RESERVE_STEPS).flatMap(([step, lack]) => (workstation.built.has(step) ? [] : [lack]));

/** Empty if the cluster would go on without any one machine. */
export function missingReserves(seen: Seen, all: MachineHealth[]): string[] {
  const members = all.filter(({ state, joining }) => state !== 'planned' && !joining);
  if (members.length < 3) return ['that takes three machines'];
  if (members.some(({ state }) => state !== 'answers')) return ['one is missing already'];
  const voters = members.filter(({ etcd }) => etcd === 'leader' || etcd === 'follower');
  const passes = ({ name, status }: MachineHealth) => {
    const readings = seen.machines.get(name)!;
    return hasCurrentStatus(readings) && !readings.status.problem && status?.rows.every(({ ok }) => ok);
  };
  return [
    !hasSpare(voters.length, members.filter(({ roles }) => roles.includes('etcd')).length) &&
      'etcd needs every member',
    members.filter(({ roles }) => roles.includes('control')).length < 2 && 'there is no second API server',
    ...unbuiltReserves(seen),
    ofCeph(seen),
    !(isCurrent(seen.kubernetes, seen.now) && members.filter(({ node }) => node?.ready).length > 1) &&
      'no second node is known to be ready',
    !members.every(passes) && 'not all tests have passed',
  ].filter(lack => typeof lack === 'string');
}

const hasSpare = (voting: number, members: number): boolean => voting - 1 > members / 2;

function ofCeph({ ceph, now }: Seen): string | false {
  if (!ceph.value || !isCurrent(ceph, now)) return 'Ceph’s state is unknown';
  const { quorum, monitors, copies, groups } = ceph.value;
  if (!hasSpare(quorum.length, monitors.length)) return 'Ceph needs every monitor';
  if (Math.min(...copies) < 3) return `Ceph keeps only ${count(Math.min(...copies), 'copy', 'copies')}`;
  return !groups.every(isClean) && 'Ceph’s copies aren’t complete';
}
