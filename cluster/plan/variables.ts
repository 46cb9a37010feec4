/**
 * Every variable that a step can see, in one table: its name, where it is set, what it means and how it
 * comes from the plan. `kfs plan variables`, the book's table, lint and the environment all read this.
 */

import type { Contents } from '../../runner/plan.ts';
import { CHECKOUT, type StatePaths } from '../../runner/state.ts';
import { FEATURES } from '../features/all.ts';
import { netmaskOf, nthAddress } from './addresses.ts';
import { buildBelow, buildOf } from './builds.ts';
import { type ClusterVariable, variable } from './feature.ts';
import { type Plan, type PlannedMachine, ROLES, SYSTEM_DISK, serialPortOf, subjectsOf } from './plan.ts';
import { mirrorUrl } from './served.ts';
import { COMPONENTS } from './versions.ts';

/** `cluster`: everywhere. `machine`: for a step on, or for, one machine. `workstation`: only there. */
export type VariableScope = 'cluster' | 'machine' | 'workstation';

export interface Variable {
  name: string;
  scope: VariableScope;
  meaning: string;
  contents?: Contents | undefined;
}

export interface WorkstationFolders {
  paths: StatePaths;
  checkout: string;
}

type Row<Arguments extends unknown[]> = Omit<Variable, 'scope'> & { value: (...from: Arguments) => string };

const row =
  <Arguments extends unknown[]>() =>
  (name: string, meaning: string, value: Row<Arguments>['value'], contents?: Contents): Row<Arguments> => ({
    name,
    meaning,
    value,
    contents,
  });
const [machine, workstation] = [row<[PlannedMachine, Plan]>(), row<[WorkstationFolders]>()];

const addressesOf = (plan: Plan, role: string): string[] => {
  const names = new Set(subjectsOf(plan, role));
  return plan.machines.filter(({ name }) => names.has(name)).map(({ address }) => address);
};

const etcdUrls = (addresses: string[]): string =>
  addresses.map(address => `https://${address}:2379`).join(',');

const ROLE_WORDS = {
  etcd: 'that run etcd members',
  control: 'that run the control plane',
  storage: 'that have Ceph disks',
  node: 'that run pods',
} as const;

/** Every machine's environment has the lists of all machines. A build isn't remembered, because the checkout can change it. */
function oncePerPlan(row: ClusterVariable): ClusterVariable {
  const known = new WeakMap<Plan, string>();
  const value = (plan: Plan) => known.get(plan) ?? known.set(plan, row.value(plan)).get(plan)!;
  return row.contents === 'build' ? row : { ...row, value };
}

/** Has an item for each of some machines. */
const list = (name: string, meaning: string, items: (plan: Plan) => string[], separator = ' ') =>
  variable(name, meaning, plan => items(plan).join(separator), 'machines');

export const CLUSTER_VARIABLES: ClusterVariable[] = [
  variable('KFS_CLUSTER', "the cluster's name", plan => plan.name),
  variable('KFS_DOMAIN', 'the DNS domain of the machines and of the API', plan => plan.domain),
  variable('KFS_SUBNET', "the machines' network", plan => plan.network.subnet),
  variable('KFS_NETMASK', 'the netmask of that network', plan => netmaskOf(plan.network.subnet)),
  variable('KFS_ROUTER', "the router's address: the default gateway", plan => plan.network.router),
  variable('KFS_DNS', 'DNS servers, a list', plan => plan.network.dns.join(' ')),
  variable('KFS_TIME', 'time servers, a list', plan => plan.network.time.join(' ')),
  variable('KFS_WORKSTATION', "the workstation's address in that network", plan => plan.network.workstation),
  variable('KFS_MIRROR', 'the URL of the mirror', mirrorUrl, 'location'),
  variable('KFS_POD_RANGE', 'addresses for pods', plan => plan.pods),
  variable('KFS_SERVICE_RANGE', 'addresses for Services', plan => plan.services),
  variable('KFS_API_NAME', "the Kubernetes API's DNS name", plan => plan.api.name),
  variable('KFS_API_ADDRESS', "the API's virtual IP", plan => plan.api.address),
  variable(
    'KFS_API_SERVICE_ADDRESS',
    'the address of the Service `kubernetes`, the first in the Service range',
    plan => nthAddress(plan.services, 1),
  ),
  variable(
    'KFS_CLUSTER_DNS',
    "the address of the cluster's DNS server, the tenth in the Service range",
    plan => nthAddress(plan.services, 10),
  ),
  variable('KFS_SSH_USER', 'the login user on the machines', plan => plan.ssh.user),
  ...FEATURES.flatMap(({ variables = [] }) => variables),
  variable('KFS_FIRST', 'the name of the first machine, which starts the cluster alone', plan =>
    subjectsOf(plan, 'first').join(''),
  ),
  variable('KFS_FIRST_ADDRESS', 'its address', plan => addressesOf(plan, 'first').join('')),
  list('KFS_MACHINES', 'names of all machines, a list', plan => subjectsOf(plan, 'all')),
  list('KFS_ADDRESSES', 'their addresses, in the same order', plan => addressesOf(plan, 'all')),
  list(
    'KFS_ADDRESSES_CSV',
    'the same addresses, separated by commas',
    plan => addressesOf(plan, 'all'),
    ', ',
  ),
  ...ROLES.flatMap(role => [
    list(`KFS_${role.toUpperCase()}_MACHINES`, `names of the machines ${ROLE_WORDS[role]}, a list`, plan =>
      subjectsOf(plan, role),
    ),
    list(`KFS_${role.toUpperCase()}_ADDRESSES`, 'their addresses, in the same order', plan =>
      addressesOf(plan, role),
    ),
  ]),
  list('KFS_ETCD_URLS', 'the URLs of all etcd members, separated by commas', plan => [
    etcdUrls(addressesOf(plan, 'etcd')),
  ]),
  list(
    'KFS_CEPH_MONITORS',
    "the addresses of Ceph's monitors, in the format of its configuration: the machines with the role etcd",
    plan => addressesOf(plan, 'etcd').map(address => `[v2:${address}:3300]`),
    ',',
  ),
  variable(
    'KFS_CEPH_COPIES',
    'the number of replicas that Ceph keeps: one on each machine with Ceph disks, at most three',
    plan => String(Math.max(1, Math.min(3, subjectsOf(plan, 'storage').length))),
    'count',
  ),
  ...COMPONENTS.map(component =>
    variable(
      `KFS_VERSION_${component.toUpperCase()}`,
      `the version of ${component.replaceAll('_', '-')}`,
      plan => plan.versions[component] ?? '',
      'build',
    ),
  ),
  ...COMPONENTS.filter(component => component !== 'go').map(component =>
    variable(
      `KFS_BUILD_${component.toUpperCase()}`,
      `which build of ${component.replaceAll('_', '-')}; changes when the same version is built again`,
      plan => buildOf(CHECKOUT, component, plan.versions[component] ?? ''),
      'build',
    ),
  ),
  variable(
    'KFS_BUILD_IMAGES',
    'which build of the container images',
    () => buildBelow(CHECKOUT, 'images/'),
    'build',
  ),
].map(oncePerPlan);

export const MACHINE_VARIABLES = [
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
  machine(
    'KFS_ETCD_SERVERS',
    "the URL of etcd for the machine's API server: the member on the same machine, or all members if it has none",
    ({ address, roles }, plan) => etcdUrls(roles.includes('etcd') ? [address] : addressesOf(plan, 'etcd')),
    'machines',
  ),
  machine(
    'KFS_CEPH_USER',
    'the Ceph user that mounts the shared file system: `shared` with a control plane, otherwise `node`',
    ({ name, roles }, plan) =>
      roles.includes('control') || subjectsOf(plan, 'first').includes(name) ? 'shared' : 'node',
  ),
];

const location = (name: string, meaning: string, key: keyof StatePaths) =>
  workstation(name, meaning, ({ paths }) => paths[key], 'location');

export const WORKSTATION_VARIABLES = [
  location('KFS_HOME', 'the directory in which steps for the workstation run', 'work'),
  location('KFS_STATE', 'the directory in which the runner keeps its state', 'root'),
  location('KFS_PKI', 'the directory with the keys and certificates', 'pki'),
  location('KFS_PLAN', "the plan's file", 'plan'),
  location(
    'KFS_SSH_CONFIG',
    "the ssh configuration with the machines' names and keys, for `ssh -F`",
    'sshConfig',
  ),
  workstation(
    'KFS_BOOK',
    'the checkout of this book, which is on PATH so that `kfs` works',
    ({ checkout }) => checkout,
    'location',
  ),
  workstation(
    'KFS_BUILD_ALL',
    'which build of the software as a whole',
    ({ checkout }) => buildBelow(checkout, ''),
    'build',
  ),
];

/** In the order in which a step sees them. */
export const VARIABLES: Variable[] = (
  [
    ['cluster', CLUSTER_VARIABLES],
    ['machine', MACHINE_VARIABLES],
    ['workstation', WORKSTATION_VARIABLES],
  ] as const
).flatMap(([scope, rows]) => rows.map(({ name, meaning, contents }) => ({ name, scope, meaning, contents })));

const CONTENTS = new Map(VARIABLES.map(({ name, contents }) => [name, contents]));
export const contentsOf = (name: string): Contents | undefined => CONTENTS.get(name);

/** Whether a variable changes when machines join or leave. */
export const followsMachines = (name: string): boolean =>
  ['machines', 'count'].includes(contentsOf(name) ?? '');
