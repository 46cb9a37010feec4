/** From flags to a plan: what `kfs plan init` is told, and what it can work out itself. */
import { networkInterfaces } from 'node:os';
import { KfsError } from '../../base/errors.ts';
import { contains, formatAddress, formatRange, parseAddress, parseRange } from './addresses.ts';
import { mac, normalMac } from './fields.ts';
import type { PlanPath } from './issue.ts';
import { ROLES, type Role, SYSTEM_DISK } from './plan.ts';
import { type GivenMachine, machineFromReport, readReport } from './report.ts';
import { NONE } from './safeguards.ts';
import type { WrittenPlan } from './schema.ts';

export type WrittenMachine = WrittenPlan['machines'][number];

/** Flags of `kfs plan init`, as commander names them. */
export interface Answers {
  name?: string;
  domain?: string;
  subnet?: string;
  router?: string;
  workstation?: string;
  dns?: string[];
  time?: string[];
  pods?: string;
  services?: string;
  apiName?: string;
  apiAddress?: string;
  mirrorPort?: number;
  sshUser?: string;
  sshKey?: string;
  /** A target or a server, or `none`. Empty to decide later. */
  backup?: string;
  alerts?: string;
  alertsEmail?: string;
  machine?: GivenMachine[];
}

const MACHINE_KEYS = 'name mac address disk contents data roles power console report erase'.split(' ');

const MACHINE_FORM =
  'name=n1,mac=52:54:00:00:00:01,address=192.168.1.21,disk=/dev/sda,data=/dev/sdb,roles=etcd+control';

/** `name=n1,mac=…,address=…,disk=…,data=a+b,roles=etcd+control`; data and roles are lists, by `+`. */
export function parseMachine(text: string): GivenMachine {
  const machine: Record<string, unknown> = {};
  const parts = text
    .split(',')
    .map(part => part.trim())
    .filter(Boolean);
  for (const part of parts) {
    const [, written = '', value = ''] = /^([a-z]+)\s*=\s*(.*)$/i.exec(part) ?? [];
    const key = MACHINE_KEYS.find(known => known === written.toLowerCase());
    if (!key || (value === '' && key !== 'data'))
      throw new KfsError('usage', `\`${part}\` isn't a valid part of a machine`, {
        next: adviceFor(part, written),
      });
    if (key in machine)
      throw new KfsError('usage', `the machine ${text} contains \`${key}\` twice`, {
        next: 'write each key once, and join several data disks or roles with `+`',
      });
    machine[key] = key === 'data' ? dataDisks(value) : key === 'roles' ? value.split(/\s*\+\s*/) : value;
  }
  return withReport(machine);
}

type MachineKeys = Partial<WrittenMachine> & { report?: string; erase?: string };

function withReport({ report, erase, ...given }: MachineKeys): GivenMachine {
  if (report !== undefined) return machineFromReport(readReport(report), erase, given);
  if (erase === undefined) return given;
  throw new KfsError('usage', '`erase=` names a disk of a report, but the machine has no report', {
    next: 'add `report=FILE`',
  });
}

/** A name below /dev/disk contains the disk's model, which can have a `+` of its own. */
function dataDisks(value: string): string[] {
  if (['', 'none', '[]'].includes(value.toLowerCase())) return [];
  return value
    .split(/\s*\+\s*(?=\/|system$)/)
    .flatMap(disk => (disk.startsWith('/dev/disk/') ? disk : disk.split('+')));
}

function adviceFor(part: string, key: string): string {
  if (mac.safeParse(part).success) return `write \`mac=${part}\``;
  if (part.startsWith('/dev/') || ROLES.some(role => role === part))
    return 'name the key, and join several values with `+`: `data=/dev/sdb+/dev/sdc,roles=storage+node`';
  if (key) return `write one of these keys with a value: ${MACHINE_KEYS.join(', ')}`;
  return `write a machine like this: \`${MACHINE_FORM}\``;
}

/** Flags without which there can be no plan. */
export function missingFlags(answers: Answers): string[] {
  const missing: string[] = [];
  if (!answers.subnet) missing.push('--subnet');
  if (answers.subnet && !answers.workstation && !ownAddress(answers.subnet)) missing.push('--workstation');
  if (!answers.machine?.length) missing.push('--machine');
  for (const [index, machine] of (answers.machine ?? []).entries()) {
    const absent = (['mac', 'address', 'disk'] as const).filter(key => !machine[key]);
    if (absent.length)
      missing.push(`${absent.map(key => `${key}=`).join(', ')} in --machine ${machine.name ?? index + 1}`);
  }
  return missing;
}

/** The plan that the answers make, with a default for whatever has one. Its form and sense are not judged here. */
export function planFrom(answers: Answers): WrittenPlan {
  const { subnet = '', backup, alerts, alertsEmail: email } = answers;
  const machines = (answers.machine ?? []).map(completeMachine);
  const router = answers.router ?? defaultRouter(subnet);
  const workstation = answers.workstation ?? ownAddress(subnet) ?? '';
  const servers = [...(answers.dns ?? []), ...(answers.time ?? [])];
  const taken = [router, workstation, ...servers, ...machines.map(machine => machine.address)];
  return {
    name: answers.name ?? 'home',
    domain: answers.domain ?? 'kfs.home.arpa',
    network: { subnet, router, workstation, dns: answers.dns ?? [router], time: answers.time ?? [router] },
    pods: answers.pods,
    services: answers.services,
    api: { name: answers.apiName, address: answers.apiAddress ?? freeAddress(subnet, taken) },
    mirror: { port: answers.mirrorPort ?? 8080 },
    ssh: { user: answers.sshUser ?? 'core', key: answers.sshKey },
    ...(backup && { backup: backup === NONE ? NONE : { target: backup } }),
    ...(alerts && { alerts: alerts === NONE ? NONE : { server: alerts, ...(email && { email }) } }),
    machines,
  };
}

/** The first machine holds every role, storage only when it has a disk for it; others run pods and give their disks. */
export function defaultRoles(index: number, data: string[] | undefined): Role[] {
  const roles = index === 0 ? ROLES : (['storage', 'node'] as const);
  return roles.filter(role => role !== 'storage' || (data ?? []).length > 0);
}

function completeMachine(machine: Partial<WrittenMachine>, index: number): WrittenMachine {
  const stores = machine.roles?.includes('storage') ?? index === 0;
  const data = machine.data ?? (stores ? [SYSTEM_DISK] : []);
  return {
    name: machine.name ?? `n${index + 1}`,
    mac: normalMac(machine.mac ?? ''),
    address: machine.address ?? '',
    roles: machine.roles ?? defaultRoles(index, data),
    disk: machine.disk ?? '',
    ...(machine.contents && { contents: machine.contents }),
    data,
    ...(machine.console && { console: machine.console }),
    power: machine.power ?? 'manual',
  };
}

/** Most routers have the first address of their network. */
export function defaultRouter(subnet: string): string {
  const range = parseRange(subnet);
  return range ? formatAddress(range.first + 1) : '';
}

/** This computer's address in a network, if it has one. */
export function ownAddress(subnet: string): string | undefined {
  const range = parseRange(subnet);
  const own = Object.values(networkInterfaces()).flatMap(list => (list ?? []).map(({ address }) => address));
  return range && own.find(address => contains(range, parseAddress(address) ?? -1));
}

/** This computer's own network, as a first guess. */
export function ownSubnet(): string | undefined {
  const found = Object.values(networkInterfaces())
    .flatMap(list => list ?? [])
    .find(({ family, internal, cidr }) => family === 'IPv4' && !internal && cidr);
  const range = parseRange(found?.cidr);
  return range && range.bits >= 16 && range.bits <= 29 ? formatRange(range) : undefined;
}

/** The highest that nobody in the plan has: routers give out lower ones first. */
export function freeAddress(subnet: string, taken: string[]): string {
  const range = parseRange(subnet);
  if (!range) return '';
  for (let address = range.last - 1; address > range.first; address -= 1) {
    if (!taken.includes(formatAddress(address))) return formatAddress(address);
  }
  return '';
}

/** A flag has the name of its field, such as `--api-name` for `api.name`, except these. */
const FLAGS: Record<string, string> = { 'backup-target': 'backup', 'alerts-server': 'alerts' };

/** The flag by which a field was answered, for messages about a plan that has no lines yet. */
export function flagOf(path: PlanPath, plan: WrittenPlan): string {
  if (path[0] === 'machines') {
    const machine = plan.machines[Number(path[1])];
    return `--machine${machine ? ` ${machine.name}` : ''}${path[2] ? ` ${path[2]}=` : ''}`;
  }
  const name = path[0] === 'network' ? String(path[1]) : path.slice(0, 2).join('-');
  return `--${FLAGS[name] ?? name}`;
}
