/** Machines and names: what is there twice, roles that nobody or too many hold, disks that would be lost. */
import { count } from '../../base/words.ts';
import { normalMac } from './fields.ts';
import type { PlanPath } from './issue.ts';
import { PLACES, ROLES } from './plan.ts';
import type { Draft, Finding, Rule } from './rule.ts';

type Machine = NonNullable<NonNullable<Draft['machines']>[number]>;

/** A rule that looks at each machine by itself. The paths of its findings begin at the machine. */
const each =
  (look: (machine: Machine, name: string) => Iterable<Finding>): Rule =>
  ({ machines = [] }) =>
    machines.flatMap((machine, index) =>
      [...(machine ? look(machine, nameOf(machine, index)) : [])].map(finding => ({
        ...finding,
        path: ['machines', index, ...finding.path],
      })),
    );

const nameOf = (machine: Machine, index: number): string => machine.name ?? `machine ${index + 1}`;

const sameTwice =
  (field: 'name' | 'mac', words: string, next: string): Rule =>
  ({ machines = [] }) => {
    const first = new Map<string, number>();
    return machines.flatMap((machine, index) => {
      const value = machine?.[field] && normalMac(machine[field]);
      if (!value) return [];
      const earlier = first.get(value) ?? index;
      first.set(value, earlier);
      if (earlier === index) return [];
      const other = field === 'name' ? `machine ${earlier + 1}` : nameOf(machines[earlier] ?? {}, earlier);
      return [{ path: ['machines', index, field], what: `${other} already has ${words} ${value}`, next }];
    });
  };

function* reservedName({ name = '' }: Machine): Iterable<Finding> {
  const what = `no machine can have the name \`${name}\`, because the book uses it for a place`;
  if ([...PLACES, 'localhost'].includes(name))
    yield { path: ['name'], what, next: 'choose another name, such as `n1`' };
}

function* names({ domain, api: written, machines }: Draft): Iterable<Finding> {
  if (!domain) return;
  if (/(^|\.)local$/.test(domain)) {
    const what = `the domain ${domain} ends in .local, which belongs to multicast DNS and to the cluster's own Services`;
    const next = 'use a domain that you own, or one below `home.arpa`, which is reserved for home networks';
    yield { path: ['domain'], what, next };
  }
  const [path, api] = [['api', 'name'], written?.name ?? `api.${domain}`];
  if (!api.endsWith(`.${domain}`)) {
    const what = `the API's name ${api} isn't in the domain ${domain}`;
    yield { path, what, next: `write a name such as \`api.${domain}\`` };
  }
  const double = machines?.find(machine => machine?.name && `${machine.name}.${domain}` === api);
  if (double) {
    const what = `the API's name ${api} is also the name of the machine ${double.name}`;
    yield { path, what, next: 'give the API its own name, because it can move to another machine' };
  }
}

function* heldRoles({ machines = [] }: Draft): Iterable<Finding> {
  const [first] = machines;
  if (!first || machines.some(machine => !machine?.roles || machine.roles.includes(undefined))) return;
  const [path, name] = [['machines', 0, 'roles'], nameOf(first, 0)];
  for (const role of ROLES.filter(one => !first.roles?.includes(one))) {
    if (machines.some(machine => machine?.roles?.includes(role))) {
      const what = `the first machine, ${name}, doesn't have the role ${role}, but it must start the cluster alone`;
      yield { path, what, next: `add ${role} to its roles, or put a machine that has all roles first` };
    } else if (role !== 'storage') {
      const next = `add ${role} to the roles of ${name} (one machine can have all roles)`;
      yield { path, what: `no machine has the role ${role}`, next };
    }
  }
}

const evenEtcd: Rule = ({ machines = [] }) => {
  const holders = machines.flatMap((machine, index) => (machine?.roles?.includes('etcd') ? [index] : []));
  const last = holders.at(-1);
  if (last === undefined || holders.length % 2 === 1) return [];
  const what = `${holders.length} machines have the role etcd, but an even number survives no more failures than ${count(holders.length - 1, 'machine')} would, and their votes can tie`;
  const next = `use an odd number: ${holders.length - 1} or ${holders.length + 1}`;
  return [{ path: ['machines', last, 'roles'], what, next }];
};

function* ownRoles({ roles = [], data = [] }: Machine, name: string): Iterable<Finding> {
  for (const [index, role] of roles.entries())
    if (role !== undefined && roles.indexOf(role) < index)
      yield { path: ['roles', index], what: `the role ${role} is listed twice`, next: 'take one away' };
  if (roles.includes('storage') && data.length === 0) {
    const next = 'add a disk under `data` (`system` for a part of the system disk), or remove the role';
    yield { path: ['data'], what: `${name} has the role storage but no data disk`, next };
  }
}

/** `/dev/sda` for `/dev/sda1`, `/dev/nvme0n1` for `/dev/nvme0n1p2`; undefined for a whole disk. */
function diskOfPartition(path: string): string | undefined {
  const match =
    /^(\/dev\/(?:sd|vd|xvd|hd|ubd)[a-z]+)\d+$/.exec(path) ??
    /^(\/dev\/(?:nvme\d+n\d+|mmcblk\d+|nbd\d+))p\d+$/.exec(path) ??
    /^(\/dev\/disk\/.+)-part\d+$/.exec(path);
  return match?.[1];
}

function* disks({ disk: system, data = [] }: Machine, name: string): Iterable<Finding> {
  yield* partition(['disk'], system);
  for (const [at, disk] of data.entries()) {
    const path = ['data', at];
    if (!disk) continue;
    if (disk === system || (system && diskOfPartition(disk) === system)) {
      const what = `the data disk ${disk} is the system disk of ${name}, which the installer erases`;
      const next =
        'name another disk (`lsblk` on the machine lists all disks), or write `system` to give Ceph a part of this one';
      yield { path, what, next };
    } else if (data.indexOf(disk) < at)
      yield { path, what: `the data disk ${disk} of ${name} is listed twice`, next: 'take one away' };
    else yield* partition(path, disk);
  }
}

const USE_STABLE_NAME =
  'use a name that never changes, `/dev/disk/by-id/…` (`ls -l /dev/disk/by-id` on the machine lists these names)';

/** What may be erased must be the disk that was meant, whatever else is plugged in. */
function* erased({ contents, disk: system, data = [] }: Machine, name: string): Iterable<Finding> {
  if (contents === 'erase' && system && !/^\/dev\/disk\/by-(id|serial)\//.test(system)) {
    const what = `the plan erases the disk ${system} of ${name}, but this name can move to another disk`;
    const next = `${USE_STABLE_NAME}, or remove this line if the machine is installed already`;
    yield { path: ['contents'], what, next };
  }
  // The step that gives a disk to Ceph trusts every name below /dev/disk, and erases such a disk even if it has data.
  for (const [at, disk = ''] of data.entries()) {
    const what = `Ceph erases the data disk ${disk} of ${name}, but this name can move to another disk`;
    if (/^\/dev\/disk\/by-(diskseq|label|partlabel)\//.test(disk))
      yield { path: ['data', at], what, next: USE_STABLE_NAME };
  }
}

function partition(path: PlanPath, disk: string | undefined): Finding[] {
  const whole = disk && diskOfPartition(disk);
  return whole
    ? [{ path, what: `${disk} is a partition, not a disk`, next: `name the whole disk: \`${whole}\`` }]
    : [];
}

export const machineRules: Rule[] = [
  sameTwice('name', 'the name', 'give each machine its own name'),
  sameTwice(
    'mac',
    'the MAC address',
    'copy the right address from `ip link` on the machine, or from its label',
  ),
  names,
  heldRoles,
  evenEtcd,
  ...[reservedName, ownRoles, disks, erased].map(each),
];
