/** Machines that join a plan: what a person does not say of them follows from those that are there. Pure. */
import { KfsError } from '../../base/errors.ts';
import { contains, formatAddress, parseAddress, parseRange } from './addresses.ts';
import type { WrittenMachine } from './answers.ts';
import { normalMac } from './fields.ts';
import type { Plan, Role } from './plan.ts';

/** More members than three make etcd slower, and safer only against two failures at once. */
const MEMBERS = 3;

/** In the order given. Throws `usage` for what cannot be known: the MAC address of a real machine. */
export function nextMachines(plan: Plan, given: Partial<WrittenMachine>[]): WrittenMachine[] {
  const total = plan.machines.length + given.length;
  const holders = plan.machines.filter(({ roles }) => roles.includes('etcd')).length;
  // All that are missing, or none: an even number of members is worse than one less.
  const missing = (total >= MEMBERS ? MEMBERS : 1) - holders;
  let votes = missing <= given.length ? missing : 0;
  const taken = new Set([
    plan.network.router,
    plan.network.workstation,
    plan.api.address,
    ...plan.network.dns,
    ...plan.machines.map(({ address }) => address),
  ]);
  const joined: WrittenMachine[] = [];
  for (const machine of given) {
    const before = [...plan.machines, ...joined];
    const last = before.at(-1)!;
    const data = machine.data ?? sameDisks(last.data ?? []);
    const roles: Role[] = [
      ...(votes-- > 0 ? (['etcd', 'control'] as const) : []),
      ...(data.length > 0 ? (['storage'] as const) : []),
      'node',
    ];
    const address = machine.address ?? freeAfter(plan.network.subnet, last.address, taken);
    taken.add(address);
    joined.push({
      name: machine.name ?? nextName(before.map(({ name }) => name)),
      mac: normalMac(machine.mac ?? macAfter(last)),
      address,
      roles: machine.roles ?? roles,
      disk: machine.disk ?? sameDisks([last.disk])[0] ?? '',
      ...(machine.contents && { contents: machine.contents }),
      data,
      power: machine.power ?? last.power,
    });
  }
  return joined;
}

/** `n1`, `n2`, then `n3`; after names without a number, the number of the machine. */
function nextName(names: string[]): string {
  const [, stem = 'n', number] = /^(.*?)(\d+)$/.exec(names.at(-1) ?? '') ?? [];
  let next = Number(number ?? names.length) + 1;
  while (names.includes(`${stem}${next}`)) next += 1;
  return `${stem}${next}`;
}

function freeAfter(subnet: string, last: string, taken: Set<string>): string {
  const range = parseRange(subnet)!;
  for (let address = parseAddress(last)! + 1; contains(range, address + 1); address += 1)
    if (!taken.has(formatAddress(address))) return formatAddress(address);
  throw new KfsError('usage', `there is no free address after ${last} in ${subnet}`, {
    next: 'say which one it has: address=…',
  });
}

/** The lab makes its network cards as the plan wants them; a real one has its address already. */
function macAfter({ power, mac, name }: WrittenMachine): string {
  if (power === 'lab') {
    const next = (Number.parseInt(mac.replaceAll(':', ''), 16) + 1).toString(16).padStart(12, '0');
    return next.match(/../g)!.join(':');
  }
  throw new KfsError('usage', `the MAC address of the machine after ${name} is missing`, {
    next: 'write it as it is on its label: kfs plan add mac=52:54:00:00:00:02',
  });
}

/** `/dev/sda` is the first disk of every machine; a name with a serial number is one disk's own. */
function sameDisks(disks: string[]): string[] {
  const own = disks.find(disk => disk.startsWith('/dev/disk/'));
  if (own === undefined) return disks;
  throw new KfsError('usage', `${own} is the name of one disk, and a new machine has others`, {
    next: 'say how they are called there: disk=/dev/sda,data=/dev/sdb',
  });
}
