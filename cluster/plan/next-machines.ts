/** Machines that join a plan: what a person does not say of them follows from those that are there. Pure. */
import { KfsError } from '../../base/errors.ts';
import { contains, formatAddress, parseAddress, parseRange, parseSpan } from './addresses.ts';
import type { WrittenMachine } from './answers.ts';
import { normalMac } from './fields.ts';
import type { Plan, Role } from './plan.ts';

/** More members than three make etcd slower, and safer only against two failures at once. */
const MEMBERS = 3;

/** In the order given. Throws `usage` for what cannot be known: the MAC address of a real machine. */
export function nextMachines(plan: Plan, given: Partial<WrittenMachine>[]): WrittenMachine[] {
  const total = plan.machines.length + given.length;
  const holders = [...plan.machines, ...given].filter(({ roles }) => roles?.includes('etcd')).length;
  // All that are missing, or none: an even number of members is worse than one less.
  const missing = (total >= MEMBERS ? MEMBERS : 1) - holders;
  let votes = missing <= given.filter(({ roles }) => !roles).length ? missing : 0;
  const taken = new Set([
    plan.network.router,
    plan.network.workstation,
    plan.api.address,
    ...(plan.applications ? [plan.applications.door] : []),
    ...plan.network.dns,
    ...plan.network.time,
    ...[...plan.machines, ...(plan.network.reservations ?? []), ...given].flatMap(
      ({ address }) => address ?? [],
    ),
  ]);
  const joined: WrittenMachine[] = [];
  for (const machine of given) {
    const before = [...plan.machines, ...joined];
    const last = before.at(-1)!;
    const others = [...before, ...given];
    const mac = normalMac(machine.mac ?? macAfter(last, others));
    const stores = machine.roles?.includes('storage') ?? true;
    const data = machine.data ?? (stores ? sameDisks(last.data ?? []) : []);
    const roles: Role[] = machine.roles ?? [
      ...(votes-- > 0 ? (['etcd', 'control'] as const) : []),
      ...(data.length > 0 ? (['storage'] as const) : []),
      'node',
    ];
    const address = machine.address ?? freeAfter(plan, before, taken);
    taken.add(address);
    joined.push({
      name: machine.name ?? nextName(before, others),
      mac,
      address,
      roles,
      disk: machine.disk ?? sameDisks([last.disk])[0] ?? '',
      ...(machine.contents && { contents: machine.contents }),
      data,
      ...(machine.console && { console: machine.console }),
      power: machine.power ?? last.power,
    });
  }
  return joined;
}

/** What to tell a person whose cluster has several machines, but still depends on one of them. */
export function singleMemberAdvice({ machines }: Plan): string | undefined {
  const [member, ...more] = machines.filter(({ roles }) => roles.includes('etcd'));
  const [second, third] = machines.filter(machine => machine !== member);
  if (!member || more.length > 0 || !second) return undefined;
  const next = third
    ? `to survive that, give ${second.name} and ${third.name} the roles etcd and control in the plan before you install them`
    : `two members would be no safer, so add a third machine, then give it and ${second.name} the roles etcd and control in the plan`;
  return `only ${member.name} has the role etcd, so the cluster stops if ${member.name} fails\n  → ${next}`;
}

/** `n3` after `n2`, `node02` after `node01`; after names without a number, the number of the machine. */
function nextName(before: WrittenMachine[], others: Partial<WrittenMachine>[]): string {
  const [, stem = 'n', digits = String(before.length)] = /^(.*?)(\d+)$/.exec(before.at(-1)!.name) ?? [];
  for (let number = BigInt(digits) + 1n; ; number += 1n) {
    const name = stem + String(number).padStart(digits.length, '0');
    if (!others.some(other => other.name === name)) return name;
  }
}

function freeAfter(
  { network: { subnet, devices }, applications }: Plan,
  before: WrittenMachine[],
  taken: Set<string>,
): string {
  const range = parseRange(subnet)!;
  const spans = [devices, applications?.addresses].flatMap(text => parseSpan(text) ?? []);
  // A mistyped address of another new machine gets its own message when the plan is checked.
  const last = before.findLast(({ address }) => contains(range, parseAddress(address) ?? -1))!.address;
  for (let address = parseAddress(last)! + 1; address < range.last; address += 1) {
    const reserved = spans.find(span => address >= span.first && address <= span.last);
    if (reserved) address = reserved.last;
    else if (!taken.has(formatAddress(address))) return formatAddress(address);
  }
  throw new KfsError('usage', `there is no free address after ${last} in ${subnet}`, {
    next: 'say which one it has: address=…',
  });
}

/** The lab makes its network cards as the plan wants them; a real one has its address already. */
function macAfter({ power, mac, name }: WrittenMachine, others: Partial<WrittenMachine>[]): string {
  if (power === 'lab') {
    const taken = new Set(others.map(other => normalMac(other.mac ?? '')));
    const last = Number.parseInt(mac.replaceAll(':', '').slice(0, 12), 16) || 0;
    for (let number = last + 1; ; number += 1) {
      const next = normalMac(number.toString(16).padStart(12, '0'));
      if (!taken.has(next)) return next;
    }
  }
  throw new KfsError('usage', `the MAC address of the machine after ${name} is missing`, {
    next: "copy it from the label, and join one machine's keys with commas, without spaces: kfs plan add mac=52:54:00:00:00:02,disk=/dev/sda",
  });
}

/** `/dev/sda` is the first disk of every machine; a name with a serial number is one disk's own. */
function sameDisks(disks: string[]): string[] {
  const own = disks.find(disk => disk.startsWith('/dev/disk/'));
  if (own === undefined) return disks;
  throw new KfsError('usage', `${own} is the name of one disk, and a new machine has others`, {
    next: 'say how they are called there: disk=/dev/sda,data=/dev/sdb (or data=none)',
  });
}
