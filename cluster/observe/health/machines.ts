/** Each machine of the plan, from what it has said itself and what the others say about it. */
import { plain } from '../../../base/plain-line.ts';
import type { PlannedMachine } from '../../plan/plan.ts';
import type { MachineHealth } from './model.ts';
import { byUrgency } from './pods.ts';
import { hasCurrentStatus, isUnplugged, type MachineSeen, reachOf, type Seen } from './seen.ts';
import { ITSELF } from './status.ts';

export function machineHealth(seen: Seen, planned: PlannedMachine): MachineHealth {
  const { name, address, roles } = planned;
  const readings = seen.machines.get(name);
  const pulse = readings?.pulse;
  const state = stateOf(seen, name);
  const status = readings && statusOf(readings, state);
  const lab = seen.lab.get(name);
  const ceph = cephOf(seen, name);
  const node = seen.kubernetes.value?.nodes.find(node => node.name === name);
  const hasAddress = state === 'answers' && pulse?.value?.addresses.includes(seen.plan.api.address);
  const isNodeOld = state === 'answers' && node?.ready && isFromBefore(node.bootId, readings!);
  return {
    ...{ name, address, roles, state },
    ...(state === 'silent' && pulse?.at !== undefined && { heardAt: pulse.at }),
    ...(seen.workstation.joining.includes(name) && { joining: true }),
    ...(lab && { lab }),
    versions: { ...pulse?.value?.versions, ...node?.versions },
    ...(hasAddress && { hasApiAddress: true }),
    ...(pulse?.value?.etcd && { etcd: pulse.value.etcd }),
    ...(ceph && { ceph }),
    ...(node && {
      node: {
        ready: node.ready,
        status: node.status,
        pods: podsOn(seen, name),
        ...(isNodeOld && { isOld: true }),
      },
    }),
    ...(status && { status }),
  };
}

/** If a machine responds and its `kfs-status` doesn't, that failure takes the place of the last results. */
function statusOf(machine: MachineSeen, state: MachineHealth['state']): MachineHealth['status'] {
  const { value, at, problem, askedAt } = machine.status;
  const isOld = state === 'silent' || !hasCurrentStatus(machine);
  if (problem && !isOld)
    return { at: askedAt!, rows: [{ name: ITSELF, ok: false, text: plain(problem.message) }] };
  return value ? { at: at!, rows: value, ...(isOld && { isOld }) } : undefined;
}

/**
 * After a boot, the API repeats the kubelet's last report until a new one comes. The pods' reports follow the node's,
 * so a machine that is just back must also have run its tests.
 */
function isFromBefore(reported: string | undefined, machine: MachineSeen): boolean {
  const actual = machine.pulse.value?.bootId;
  if (reported && actual && reported !== actual) return true;
  return machine.backAt !== undefined && !hasCurrentStatus(machine);
}

export function stateOf(seen: Seen, name: string): MachineHealth['state'] {
  const machine = seen.machines.get(name);
  const reach = machine && !isUnplugged(seen.lab.get(name)) ? reachOf(machine, seen.now) : 'silent';
  return reach === 'silent' && !isInstalled(seen, name) ? 'planned' : reach;
}

/** A reader who pastes the steps has no journal, so the cluster's own word counts, too. */
const isInstalled = ({ workstation, machines, kubernetes, ceph }: Seen, name: string): boolean =>
  workstation.installed.has(name) ||
  machines.get(name)?.pulse.at !== undefined ||
  Boolean(kubernetes.value?.nodes.some(node => node.name === name) || ceph.value?.monitors.includes(name));

function cephOf({ ceph: { value } }: Seen, name: string): MachineHealth['ceph'] {
  if (!value) return undefined;
  const disks = value.disks.filter(({ machine }) => machine === name).map(({ name, up }) => ({ name, up }));
  if (!value.monitors.includes(name)) return disks.length > 0 ? { disks } : undefined;
  return { monitor: value.quorum.includes(name) ? 'in quorum' : 'out of quorum', disks };
}

const podsOn = ({ kubernetes }: Seen, machine: string) =>
  (kubernetes.value?.pods ?? [])
    .filter(({ node }) => node === machine)
    .map(({ node: _, ...pod }) => pod)
    .sort(byUrgency);
