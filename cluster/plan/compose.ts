/** Writes a new plan as a text that a person learns from: every field with what it is for. */

import { alertsFeature } from '../features/alerts.ts';
import { backupFeature } from '../features/backup.ts';
import { PLAN_FORMAT } from '../migrations/plan.ts';
import type { Feature } from './feature.ts';
import type { WrittenPlan } from './schema.ts';
import { VERSIONS } from './versions.ts';
import { blockText, flowText } from './yaml-text.ts';

/** The file beside a plan that editors read for completion and messages. */
export const SCHEMA_FILE = 'cluster.schema.json';

type WrittenMachine = WrittenPlan['machines'][number];

/** `parsePlan` of the result gives the same plan back, completed. */
export function composePlan(plan: WrittenPlan): string {
  return [head, network, ranges, access, versions, safeguards, machines].map(part => part(plan)).join('\n');
}

const head = (plan: WrittenPlan): string => `\
# yaml-language-server: $schema=${SCHEMA_FILE}
#
# The plan describes your cluster, and it's the only file that does. Steps get its values as variables, which
# \`kfs plan env n1\` prints. Change what you like, then run \`kfs plan check\`.

# The format of this file, which tells later editions of the book how to read it.
format: ${PLAN_FORMAT}

# The cluster's name. It becomes part of certificates and of etcd's data, so choose it once.
name: ${flowText(plan.name)}

# The DNS domain of the machines and the API: n1.${plan.domain ?? 'kfs.home.arpa'} and so on. \`home.arpa\` is reserved
# for home networks. Services inside the cluster have a different domain, cluster.local.
domain: ${flowText(plan.domain ?? 'kfs.home.arpa')}
`;

const network = ({ network: net }: WrittenPlan): string => `\
# Your existing network. Its router connects the machines, and always gives each machine the same address (a
# static lease). The cluster needs nothing else from the network.
network:
  subnet: ${flowText(net.subnet)}
  router: ${flowText(net.router)}
  # Your workstation's address in this network. The machines fetch all software from it.
  workstation: ${flowText(net.workstation)}
  # The servers for names (DNS) and for the time (NTP). Most routers are both.
  dns: ${flowText(net.dns ?? [net.router])}
  time: ${flowText(net.time ?? [net.router])}
`;

const ranges = (plan: WrittenPlan): string => `\
# Addresses that exist only inside the cluster. Nothing on your network may use them. Each machine takes a /24
# from the first range for its pods. Services get their addresses from the second range.
pods: ${flowText(plan.pods ?? '10.244.0.0/16')}
services: ${flowText(plan.services ?? '10.96.0.0/16')}

# The name and address of the Kubernetes API, for one machine or several. Choose an address outside the router's
# DHCP range, so that no other device gets it. As a virtual IP, it moves to a machine that is up.
api:
  name: ${flowText(plan.api.name ?? `api.${plan.domain ?? 'kfs.home.arpa'}`)}
  address: ${flowText(plan.api.address)}
`;

const access = (plan: WrittenPlan): string => `\
# The port on which the workstation serves the mirror, the directory with the pinned software.
mirror:
  port: ${plan.mirror?.port ?? 8080}

# How the workstation logs in. The installation creates this user, and the book creates a key for you. To use
# your own key, name its file.
ssh:
  user: ${flowText(plan.ssh?.user ?? 'core')}
  ${plan.ssh?.key ? '' : '# '}key: ${plan.ssh?.key ? flowText(plan.ssh.key) : '~/.ssh/id_ed25519'}
${plan.ssh?.config ? `  config: ${flowText(plan.ssh.config)}\n` : ''}`;

const versions = (plan: WrittenPlan): string => {
  const pinned = Object.entries(plan.versions ?? {}).filter(([, version]) => version !== undefined);
  const lines = pinned.map(([component, version]) => `  ${component}: ${flowText(version)}\n`).join('');
  return `\
# The cluster uses the versions that this edition of the book was tested with. \`kfs plan show\` lists them. To keep
# another version, name it here, such as \`versions: {etcd: ${VERSIONS.etcd}}\`.
${lines && `versions:\n${lines}`}`;
};

const safeguards = ({ backup, alerts }: WrittenPlan): string => `\
# Where the nightly backups go, and where the cluster reports a failure. The chapters Backups and Alerts explain
# the choices. To do without one of them, write \`none\` in place of its fields.
${fieldOrExample(backupFeature, backup)}${fieldOrExample(alertsFeature, alerts)}`;

const fieldOrExample = ({ field, advice }: Feature, value: unknown): string =>
  value === undefined ? advice.lines.replace(/^(?=.)/gm, '# ') : blockText({ [field]: value });

const machines = (plan: WrittenPlan): string => `\
# The machines. The first one starts the cluster alone, so it has all roles:
#   etcd     holds the cluster's database, on an odd number of machines: 1, 3, or 5
#   control  runs the API server, the controller manager and the scheduler
#   storage  gives its data disks to Ceph
#   node     runs your pods
# The installer stops if the system disk contains anything except this machine's own installation. To erase the
# disk, write its name from \`ls -l /dev/disk/by-id\` on the machine, and \`contents: erase\` below it.
machines:
${plan.machines.map(machineText).join('')}`;

/** The first machine explains its fields. */
function machineText(machine: WrittenMachine, index: number): string {
  const fields: [string, string, string][] = [
    ['- name', flowText(machine.name), ''],
    ['  mac', flowText(machine.mac), 'as on its label, or in `ip link`'],
    ['  address', flowText(machine.address), 'the static lease'],
    ['  roles', flowText(machine.roles), ''],
    ['  disk', flowText(machine.disk), 'the system disk'],
    ...(machine.contents ? [['  contents', machine.contents, ''] as [string, string, string]] : []),
    [
      '  data',
      flowText(machine.data ?? []),
      'for Ceph: whole disks, or `system` for a part of the system disk',
    ],
    ...(machine.console ? [['  console', machine.console, ''] as [string, string, string]] : []),
    ['  power', flowText(machine.power ?? 'manual'), 'manual means that you press the power button'],
  ];
  return fields
    .map(([key, value, comment]) =>
      comment && index === 0 ? `${`  ${key}: ${value}`.padEnd(34)}  # ${comment}\n` : `  ${key}: ${value}\n`,
    )
    .join('');
}
