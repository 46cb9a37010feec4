/** Turns a state directory with a cluster's keys and plan into a closed lab, from which nothing reaches that cluster. */
import { globSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { stringify } from 'yaml';
import { replaceFile } from '../../base/replace-file.ts';
import { Lab, labExists, type Report } from '../../lab/lab.ts';
import { isBlank } from '../../lab/machine/boot.ts';
import { machinePaths } from '../../lab/paths.ts';
import { DEFAULTS, deviceName, readPlan } from '../../lab/spec.ts';
import type { StatePaths } from '../../runner/state.ts';
import { PLAN_FORMAT } from '../migrations/plan.ts';
import { loadPlan } from '../plan/load.ts';
import type { Plan } from '../plan/plan.ts';
import { readAbout, writeAbout } from '../state/about.ts';
import { labTarget, setServer } from './servers.ts';

/**
 * The lab has the cluster's addresses. Without these files, a connection that left the lab would find an unknown host
 * key, and would have no key to log in with.
 */
const KEYS_TO_THE_OUTSIDE = [
  'ssh',
  'pki/machines/*/ssh',
  'pki/restic/{login,server.pem,known_hosts,id_ed25519*}',
  'pki/alerts',
  'pki/acme',
];

const BOOT_LIMIT_MS = 5 * 60_000;

/** The same names and addresses, on machines of the lab. Nothing names a server outside of it. */
export function rehearsalPlan(plan: Plan, sshConfig: string, allMachines: boolean): string {
  const { name, domain, pods, services, api, mirror, versions, network, ssh } = plan;
  const machines = plan.machines.slice(0, allMachines ? undefined : 1).map(machine => ({
    name: machine.name,
    mac: machine.mac,
    address: machine.address,
    roles: machine.roles,
    disk: deviceName('uml', 0),
    data: machine.data.length > 0 ? [deviceName('uml', 1)] : [],
    power: 'lab',
  }));
  return stringify({
    ...{ format: PLAN_FORMAT, name, domain, pods, services, api, mirror, versions },
    network: { subnet: network.subnet, router: network.router, workstation: network.workstation },
    ssh: { user: ssh.user, config: sshConfig },
    backup: { target: labTarget(plan) },
    machines,
  });
}

export function isolate(paths: StatePaths, allMachines: boolean): void {
  const sshConfig = relative(paths.root, new Lab(paths.lab).paths.sshConfig);
  const text = rehearsalPlan(loadPlan(paths.plan), sshConfig, allMachines);
  for (const path of globSync(KEYS_TO_THE_OUTSIDE, { cwd: paths.root }))
    rmSync(join(paths.root, path), { recursive: true });
  replaceFile(paths.plan, text);
  // From here on, these copies of the keys are a lab's.
  writeAbout(paths, { format: readAbout(paths).format });
}

export interface RehearsalLab {
  /** Of each machine, in MiB. */
  memory: number;
  /** The size of the backup. */
  bytes: number;
  report: Report;
  signal?: AbortSignal;
}

/** Also after the workstation has rebooted: machines that are installed are switched on. */
export async function startRehearsalLab(paths: StatePaths, options: RehearsalLab): Promise<void> {
  const { memory, bytes, report, signal } = options;
  const lab = new Lab(paths.lab);
  const sizes = labExists(paths.lab) ? {} : { data: DEFAULTS.data + Math.ceil((2 * bytes) / 2 ** 30) };
  const plan = await readPlan(paths.plan);
  const settings = { mirror: paths.mirror, memory, ...sizes };
  await lab.up({ plan, settings, closed: true, report, ...(signal && { signal }) });
  await setServer(paths, 'backups', 'on', report);
  await switchOnInstalled(lab, plan.machines);
}

async function switchOnInstalled(lab: Lab, machines: { name: string }[]): Promise<void> {
  const status = await lab.status();
  for (const { name } of machines) {
    const isOff = status.up && status.machines.some(one => one.name === name && one.power === 'off');
    if (!isOff || (await isBlank(machinePaths(lab.paths, name).disk(0)))) continue;
    await lab.power(name, 'on');
    await lab.waitForSsh(name, BOOT_LIMIT_MS);
  }
}

/** The directory has the cluster's keys and data, so all of it goes. */
export async function discardRehearsal(paths: StatePaths): Promise<void> {
  await new Lab(paths.lab).down({ erase: true });
  rmSync(paths.root, { recursive: true, force: true });
}
