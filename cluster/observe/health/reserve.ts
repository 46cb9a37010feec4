/** Answers "can I lose a machine now?". What isn't known counts as missing. */

import { count, listed } from '../../../base/words.ts';
import { isClean } from './ceph.ts';
import type { MachineHealth } from './model.ts';
import { isCurrent } from './reading.ts';
import type { Seen } from './seen.ts';
import { OF_CLUSTER } from './status.ts';

/** The control machines that have joined and respond, but couldn't take the virtual IP. */
export const withoutKeepalived = (seen: Seen, all: MachineHealth[]): string[] =>
  all
    .filter(({ roles, state, joining }) => roles.includes('control') && state === 'answers' && !joining)
    .map(({ name }) => name)
    .filter(name => !seen.machines.get(name)?.pulse.value?.keepalived);

/** Empty if the cluster would go on without any one machine. */
export function missingReserves(seen: Seen, all: MachineHealth[]): string[] {
  const members = all.filter(({ state, joining }) => state !== 'planned' && !joining);
  if (members.length < 3) return ['high availability takes three machines'];
  if (members.some(({ state }) => state !== 'answers')) return ['one is missing already'];
  const voters = members.filter(({ etcd }) => etcd === 'leader' || etcd === 'follower');
  const fixed = withoutKeepalived(seen, members);
  const passes = ({ status }: MachineHealth) =>
    status && !status.isOld && status.rows.every(row => row.ok || OF_CLUSTER.includes(row.name));
  return [
    !hasSpare(voters.length, members.filter(({ roles }) => roles.includes('etcd')).length) &&
      'etcd needs every member',
    members.filter(({ roles }) => roles.includes('control')).length < 2 && 'there is no second API server',
    fixed.length > 0 && `the virtual IP can’t move, because keepalived doesn’t run on ${listed(fixed)}`,
    !isDnsSpread(seen) && 'the cluster’s DNS isn’t ready on two machines',
    ofCeph(seen),
    ofCephFs(seen),
    ofCapacity(seen),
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
  if (Math.min(...copies) < 3) return `Ceph keeps only ${count(Math.min(...copies), 'replica')}`;
  return !groups.every(isClean) && 'Ceph’s replicas aren’t complete';
}

/** Each machine runs one metadata server, so a standby is never on the active one's machine. */
function ofCephFs({ ceph, now }: Seen): string | false {
  if (!ceph.value || !isCurrent(ceph, now)) return false;
  const servers = ceph.value.metadataServers;
  if (!servers) return 'the state of CephFS is unknown';
  if (servers.active === 0) return 'CephFS has no active metadata server';
  return servers.standby === 0 && 'CephFS has no standby metadata server';
}

function ofCapacity({ kubernetes, now }: Seen): string | false {
  const nodes = isCurrent(kubernetes, now) ? kubernetes.value?.irreplaceable : undefined;
  if (!nodes) return 'it’s unknown whether the pods would fit on the other nodes';
  return nodes.length > 0 && `the pods of ${listed(nodes)} request more than the other nodes have free`;
}

function isDnsSpread({ kubernetes }: Seen): boolean {
  const pods = kubernetes.value?.pods.filter(
    ({ namespace, name, ready }) => ready && namespace === 'kube-system' && name.startsWith('coredns-'),
  );
  return new Set(pods?.map(({ node }) => node)).size > 1;
}
