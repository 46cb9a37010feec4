/**
 * Every variable that a step can see, in one table: its name, where it is set, what it means and how it
 * comes from the plan. `kfs plan variables`, the book's table, lint and the environment all read this.
 */

import type { Contents } from '../../runner/plan.ts';
import { CHECKOUT, type StatePaths } from '../../runner/state.ts';
import { netmaskOf, nthAddress } from './addresses.ts';
import { ALERTS_HOUR } from './alerts.ts';
import { publicSiteNames, siteNames, siteNamespaces } from './applications.ts';
import { BACKUP_HOUR } from './backup.ts';
import { buildBelow, buildOf } from './builds.ts';
import { gitopsNamespaces, knownHost } from './gitops.ts';
import { METRICS_DEFAULTS } from './metrics.ts';
import { type Plan, type PlannedMachine, ROLES, SYSTEM_DISK, serialPortOf, subjectsOf } from './plan.ts';
import { mirrorUrl } from './served.ts';
import { COMPONENTS } from './versions.ts';

/** `cluster`: everywhere. `machine`: for a step on, or for, one machine. `workstation`: only there. */
export type VariableScope = 'cluster' | 'machine' | 'workstation';

export interface Variable {
  name: string;
  scope: VariableScope;
  meaning: string;
  contents?: Contents;
}

export interface WorkstationFolders {
  paths: StatePaths;
  checkout: string;
}

interface ClusterVariable extends Variable {
  value: (plan: Plan) => string;
}
interface MachineVariable extends Variable {
  value: (machine: PlannedMachine, plan: Plan) => string;
}
interface WorkstationVariable extends Variable {
  value: (folders: WorkstationFolders) => string;
}

const cluster = (name: string, meaning: string, value: (plan: Plan) => string): ClusterVariable => ({
  name,
  scope: 'cluster',
  meaning,
  value,
});
const machine = (name: string, meaning: string, value: MachineVariable['value']): MachineVariable => ({
  name,
  scope: 'machine',
  meaning,
  value,
});
const workstation = (
  name: string,
  meaning: string,
  value: (folders: WorkstationFolders) => string,
): WorkstationVariable => ({ name, scope: 'workstation', meaning, value });

const holding = <V extends Variable>(contents: Contents, variable: V): V => ({ ...variable, contents });

const addressesOf = (plan: Plan, role: string): string[] => {
  const names = subjectsOf(plan, role);
  return plan.machines.filter(({ name }) => names.includes(name)).map(({ address }) => address);
};

const etcdUrls = (addresses: string[]): string =>
  addresses.map(address => `https://${address}:2379`).join(',');

const ROLE_WORDS = {
  etcd: 'that run etcd members',
  control: 'that run the control plane',
  storage: 'that have Ceph disks',
  node: 'that run pods',
} as const;

export const CLUSTER_VARIABLES: ClusterVariable[] = [
  cluster('KFS_CLUSTER', "the cluster's name", plan => plan.name),
  cluster('KFS_DOMAIN', 'the DNS domain of the machines and of the API', plan => plan.domain),
  cluster('KFS_SUBNET', "the machines' network", plan => plan.network.subnet),
  cluster('KFS_NETMASK', 'the netmask of that network', plan => netmaskOf(plan.network.subnet)),
  cluster('KFS_ROUTER', "the router's address: the default gateway", plan => plan.network.router),
  cluster('KFS_DNS', 'DNS servers, a list', plan => plan.network.dns.join(' ')),
  cluster('KFS_TIME', 'time servers, a list', plan => plan.network.time.join(' ')),
  cluster('KFS_WORKSTATION', "the workstation's address in that network", plan => plan.network.workstation),
  holding('location', cluster('KFS_MIRROR', 'the URL of the mirror', mirrorUrl)),
  cluster(
    'KFS_DEVICES',
    'the first and the last address for other devices, separated by a comma; empty while your router assigns them',
    plan => (plan.network.devices ?? '').replace('-', ','),
  ),
  cluster(
    'KFS_DEVICES_DNS',
    "the DNS servers for other devices, separated by commas: the API's virtual IP, then those of the plan",
    plan => [plan.api.address, ...plan.network.dns].join(','),
  ),
  cluster(
    'KFS_RESERVATIONS',
    'other devices with a fixed address, a list: MAC address, address, and name, separated by commas',
    plan => (plan.network.reservations ?? []).map(one => `${one.mac},${one.address},${one.name}`).join(' '),
  ),
  cluster('KFS_POD_RANGE', 'addresses for pods', plan => plan.pods),
  cluster('KFS_SERVICE_RANGE', 'addresses for Services', plan => plan.services),
  cluster('KFS_API_NAME', "the Kubernetes API's DNS name", plan => plan.api.name),
  cluster('KFS_API_ADDRESS', "the API's virtual IP", plan => plan.api.address),
  cluster(
    'KFS_API_SERVICE_ADDRESS',
    'the address of the Service `kubernetes`, the first in the Service range',
    plan => nthAddress(plan.services, 1),
  ),
  cluster(
    'KFS_CLUSTER_DNS',
    "the address of the cluster's DNS server, the tenth in the Service range",
    plan => nthAddress(plan.services, 10),
  ),
  cluster('KFS_SSH_USER', 'the login user on the machines', plan => plan.ssh.user),
  cluster('KFS_BACKUP_TARGET', 'where backups go; empty without backups', plan => plan.backup?.target ?? ''),
  cluster('KFS_BACKUP_HOUR', 'the hour at which the nightly backup is due, in UTC', plan =>
    String(plan.backup?.hour ?? BACKUP_HOUR),
  ),
  cluster('KFS_BACKUP_DELETABLE', '`true` if a REST server for backups may allow deletion', plan =>
    String(plan.backup?.deletable ?? false),
  ),
  cluster('KFS_ALERTS_SERVER', 'where alerts go; empty without alerts', plan => plan.alerts?.server ?? ''),
  cluster('KFS_ALERTS_EMAIL', 'their e-mail address; empty for ntfy', plan => plan.alerts?.email ?? ''),
  cluster('KFS_ALERTS_HOUR', 'the hour of the daily message, in UTC', plan =>
    String(plan.alerts?.hour ?? ALERTS_HOUR),
  ),
  cluster(
    'KFS_DOOR_ADDRESS',
    'the address of all web sites; empty without applications',
    plan => plan.applications?.door ?? '',
  ),
  cluster(
    'KFS_BALANCER_ADDRESSES',
    'the first and the last address for other Services of the type LoadBalancer, with a hyphen between them',
    plan => plan.applications?.addresses ?? '',
  ),
  holding(
    'sites',
    cluster('KFS_SITES', "the full names of the web sites, including the Gateway's own, a list", plan =>
      siteNames(plan).join(' '),
    ),
  ),
  holding(
    'sites',
    cluster('KFS_SITE_NAMESPACES', 'their namespaces, each once, a list', plan =>
      siteNamespaces(plan).join(' '),
    ),
  ),
  cluster('KFS_METRICS_DAYS', 'how many days of metrics and logs are kept', plan =>
    String((plan.metrics ?? METRICS_DEFAULTS).days),
  ),
  cluster('KFS_METRICS_GIBIBYTES', 'the size of the volume for metrics, and of that for logs', plan =>
    String((plan.metrics ?? METRICS_DEFAULTS).gibibytes),
  ),
  cluster(
    'KFS_GITOPS_REPOSITORY',
    'the repository that Flux deploys; empty without GitOps',
    plan => plan.gitops?.repository ?? '',
  ),
  cluster('KFS_GITOPS_BRANCH', 'its branch', plan => plan.gitops?.branch ?? ''),
  cluster('KFS_GITOPS_KNOWN_HOST', "its server's line for `known_hosts`", knownHost),
  holding(
    'sites',
    cluster('KFS_GITOPS_NAMESPACES', 'the namespaces that Flux may change, a list', plan =>
      gitopsNamespaces(plan).join(' '),
    ),
  ),
  holding(
    'sites',
    cluster(
      'KFS_PUBLIC_DOMAIN',
      "the domain of the sites' second names; empty without one",
      plan => plan.applications?.public?.domain ?? '',
    ),
  ),
  holding(
    'sites',
    cluster('KFS_PUBLIC_SITES', 'those names, a list', plan => publicSiteNames(plan).join(' ')),
  ),
  cluster(
    'KFS_ACME_PROVIDER',
    "lego's code for the provider of that domain's DNS",
    plan => plan.applications?.public?.provider ?? '',
  ),
  cluster(
    'KFS_ACME_SERVER',
    "the URL of the public CA's ACME directory",
    plan => plan.applications?.public?.server ?? '',
  ),
  cluster('KFS_FIRST', 'the name of the first machine, which starts the cluster alone', plan =>
    subjectsOf(plan, 'first').join(''),
  ),
  cluster('KFS_FIRST_ADDRESS', 'its address', plan => addressesOf(plan, 'first').join('')),
  holding(
    'machines',
    cluster('KFS_MACHINES', 'names of all machines, a list', plan => subjectsOf(plan, 'all').join(' ')),
  ),
  holding(
    'machines',
    cluster('KFS_ADDRESSES', 'their addresses, in the same order', plan =>
      addressesOf(plan, 'all').join(' '),
    ),
  ),
  holding(
    'machines',
    cluster('KFS_ADDRESSES_CSV', 'the same addresses, separated by commas', plan =>
      addressesOf(plan, 'all').join(', '),
    ),
  ),
  ...ROLES.flatMap(role => [
    holding(
      'machines',
      cluster(
        `KFS_${role.toUpperCase()}_MACHINES`,
        `names of the machines ${ROLE_WORDS[role]}, a list`,
        plan => subjectsOf(plan, role).join(' '),
      ),
    ),
    holding(
      'machines',
      cluster(`KFS_${role.toUpperCase()}_ADDRESSES`, 'their addresses, in the same order', plan =>
        addressesOf(plan, role).join(' '),
      ),
    ),
  ]),
  holding(
    'machines',
    cluster('KFS_ETCD_URLS', 'the URLs of all etcd members, separated by commas', plan =>
      etcdUrls(addressesOf(plan, 'etcd')),
    ),
  ),
  holding(
    'machines',
    cluster(
      'KFS_CEPH_MONITORS',
      "the addresses of Ceph's monitors, in the format of its configuration: the machines with the role etcd",
      plan =>
        addressesOf(plan, 'etcd')
          .map(address => `[v2:${address}:3300]`)
          .join(','),
    ),
  ),
  holding(
    'count',
    cluster(
      'KFS_CEPH_COPIES',
      'the number of replicas that Ceph keeps: one on each machine with Ceph disks, at most three',
      plan => String(Math.max(1, Math.min(3, subjectsOf(plan, 'storage').length))),
    ),
  ),
  ...COMPONENTS.map(component =>
    holding(
      'build',
      cluster(
        `KFS_VERSION_${component.toUpperCase()}`,
        `the version of ${component.replaceAll('_', '-')}`,
        plan => plan.versions[component] ?? '',
      ),
    ),
  ),
  ...COMPONENTS.filter(component => component !== 'go').map(component =>
    holding(
      'build',
      cluster(
        `KFS_BUILD_${component.toUpperCase()}`,
        `which build of ${component.replaceAll('_', '-')}; changes when the same version is built again`,
        plan => buildOf(CHECKOUT, component, plan.versions[component] ?? ''),
      ),
    ),
  ),
  holding(
    'build',
    cluster('KFS_BUILD_IMAGES', 'which build of the container images', () => buildBelow(CHECKOUT, 'images/')),
  ),
];

export const MACHINE_VARIABLES: MachineVariable[] = [
  machine('KFS_MACHINE', "the machine's name", ({ name }) => name),
  machine('KFS_ADDRESS', 'its address', ({ address }) => address),
  machine('KFS_MAC', "its network card's MAC address", ({ mac }) => mac),
  machine('KFS_ROLES', 'its roles, a list', ({ roles }) => roles.join(' ')),
  machine('KFS_DISK', 'its system disk', ({ disk }) => disk),
  machine('KFS_DATA_DISKS', 'its data disks, a list', ({ data }) =>
    data.map(disk => (disk === SYSTEM_DISK ? '/dev/disk/by-partlabel/osd' : disk)).join(' '),
  ),
  machine(
    'KFS_SERIAL_PORT',
    'its serial console; empty if it has only the screen',
    one => serialPortOf(one) ?? '',
  ),
  holding(
    'machines',
    machine(
      'KFS_ETCD_SERVERS',
      "the URL of etcd for the machine's API server: the member on the same machine, or all members if it has none",
      ({ address, roles }, plan) => etcdUrls(roles.includes('etcd') ? [address] : addressesOf(plan, 'etcd')),
    ),
  ),
  machine(
    'KFS_CEPH_USER',
    'the Ceph user that mounts the shared file system: `shared` with a control plane, otherwise `node`',
    ({ name, roles }, plan) =>
      roles.includes('control') || subjectsOf(plan, 'first').includes(name) ? 'shared' : 'node',
  ),
];

export const WORKSTATION_VARIABLES: WorkstationVariable[] = [
  holding(
    'location',
    workstation(
      'KFS_HOME',
      'the directory in which steps for the workstation run',
      ({ paths }) => paths.work,
    ),
  ),
  holding(
    'location',
    workstation('KFS_STATE', 'the directory in which the runner keeps its state', ({ paths }) => paths.root),
  ),
  holding(
    'location',
    workstation('KFS_PKI', 'the directory with the keys and certificates', ({ paths }) => paths.pki),
  ),
  holding(
    'location',
    workstation('KFS_PLAN', "the plan's file", ({ paths }) => paths.plan),
  ),
  holding(
    'location',
    workstation(
      'KFS_SSH_CONFIG',
      "the ssh configuration with the machines' names and keys, for `ssh -F`",
      ({ paths }) => paths.sshConfig,
    ),
  ),
  holding(
    'location',
    workstation(
      'KFS_BOOK',
      'the checkout of this book, which is on PATH so that `kfs` works',
      ({ checkout }) => checkout,
    ),
  ),
  holding(
    'build',
    workstation('KFS_BUILD_ALL', 'which build of the software as a whole', ({ checkout }) =>
      buildBelow(checkout, ''),
    ),
  ),
];

/** In the order in which a step sees them. */
export const VARIABLES: Variable[] = [...CLUSTER_VARIABLES, ...MACHINE_VARIABLES, ...WORKSTATION_VARIABLES];

/** Names that a plan defines, for lint. */
export const knownVariables = (): Set<string> => new Set(VARIABLES.map(({ name }) => name));

const CONTENTS = new Map(VARIABLES.map(({ name, contents }) => [name, contents]));
export const contentsOf = (name: string): Contents | undefined => CONTENTS.get(name);

/** Whether a variable changes when machines join or leave. */
export const followsMachines = (name: string): boolean =>
  ['machines', 'count'].includes(contentsOf(name) ?? '');
