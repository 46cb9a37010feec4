/** The book's own image on a machine of the lab, installed as a reader does it: from the stick, with a config of its own. */
import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { ensureImage } from '../../software/os-image/build.ts';
import { writeConfig } from '../../software/os-image/config.ts';
import type { Job } from '../../software/os-image/job.ts';
import { makeStick } from '../../software/os-image/stick.ts';
import type { Lab } from '../lab.ts';
import { machinePaths } from '../paths.ts';
import type { LabMachine } from '../spec.ts';
import { logged, switchOn } from './support.ts';

/** Firmware, boot loader and a kernel under emulation take minutes on a busy host. */
const INSTALL_LIMIT_MS = 30 * 60_000;
const START_LIMIT_MS = 15 * 60_000;

/** Runs a command on the machine as its user, under the host key that was made for it and no other. */
export type Login = (command: string) => Promise<string>;

/** Ends when the machine answers for the first time. */
export async function installImage(lab: Lab, machine: LabMachine, folder: string): Promise<Login> {
  await installFrom(lab, machine.name, await stickFor(machine, folder));
  await start(lab, machine.name);
  return loginOf(lab, machine.name, folder);
}

/** A stick for one machine; its keys are made once, so it is the same machine after another installation. */
export async function stickFor(machine: LabMachine, folder: string, job: Partial<Job> = {}): Promise<string> {
  const image = await ensureImage();
  const { name } = machine;
  for (const key of ['reader', 'host']) {
    if (existsSync(join(folder, key))) continue;
    await execa('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-C', key, '-f', join(folder, key)]);
  }
  const yaml = join(folder, `${name}.yaml`);
  const config = join(folder, `${name}.ign`);
  await writeFile(yaml, configOf(machine, folder));
  writeConfig(yaml, config);
  const stick = join(folder, 'stick.img');
  const time = ['10.77.0.1'];
  await makeStick({ image, machines: [{ ...machine, time, serial: 'ttyS0', ...job, config }], out: stick });
  return stick;
}

/** What the installer has said; the machine is off, and the stick out. */
export async function installFrom(lab: Lab, name: string, stick: string): Promise<string> {
  await startFrom(lab, name, stick);
  await lab.waitForOff(name, INSTALL_LIMIT_MS);
  await lab.stick(name);
  return readFile(machinePaths(lab.paths, name).log, 'utf8');
}

/** What the installer says when it will not install: from the reason to the end. */
export async function refusalOf(lab: Lab, name: string, stick: string): Promise<string> {
  await startFrom(lab, name, stick);
  const [said] = await logged(lab, name, /FAILED: [\s\S]*the disk was not touched/, INSTALL_LIMIT_MS);
  await lab.power(name, 'cut');
  await lab.stick(name);
  return said;
}

async function startFrom(lab: Lab, name: string, stick: string): Promise<void> {
  await writeFile(machinePaths(lab.paths, name).log, '');
  await lab.stick(name, stick);
  await lab.power(name, 'on');
}

export const start = (lab: Lab, name: string): Promise<void> => switchOn(lab, name, START_LIMIT_MS);

/** Short, but with a partition and a file system for Ignition to make. */
const configOf = ({ name, disk, mac }: LabMachine, folder: string): string => `
ignition: { version: 3.3.0 }
passwd:
  users:
    - name: core
      groups: [sudo]
      shell: /bin/bash
      sshAuthorizedKeys: [{ local: ${join(folder, 'reader.pub')} }]
storage:
  disks:
    - device: ${disk}
      partitions: [{ number: 4, label: etcd, sizeMiB: 1024 }]
  filesystems:
    - { device: /dev/disk/by-partlabel/etcd, path: /var/lib/etcd, format: ext4, label: etcd }
  files:
    - { path: /etc/hostname, mode: 0o644, contents: { inline: "${name}\\n" } }
    - path: /etc/systemd/network/90-dhcp.network.d/05-card.conf
      contents: { inline: "[Match]\\nMACAddress=${mac}\\n" }
    - { path: /etc/sudoers.d/core, mode: 0o440, contents: { inline: "core ALL=(ALL) NOPASSWD: ALL\\n" } }
    - { path: /etc/ssh/ssh_host_ed25519_key, mode: 0o600, contents: { local: ${join(folder, 'host')} } }
    - { path: /etc/ssh/ssh_host_ed25519_key.pub, mode: 0o644, contents: { local: ${join(folder, 'host.pub')} } }
systemd:
  units:
    - name: var-lib-etcd.mount
      enabled: true
      contents: |
        [Mount]
        What=/dev/disk/by-partlabel/etcd
        Where=/var/lib/etcd
        [Install]
        WantedBy=local-fs.target
`;

export async function loginOf(lab: Lab, name: string, folder: string): Promise<Login> {
  const argv = await loginArgv(lab, name, folder);
  return async command => (await execa('ssh', [...argv, command], { stdin: 'ignore' })).stdout.trim();
}

/** The arguments for ssh, up to the command. */
export async function loginArgv(lab: Lab, name: string, folder: string): Promise<string[]> {
  const known = join(folder, 'known_hosts');
  const [type, key] = (await readFile(join(folder, 'host.pub'), 'utf8')).split(' ');
  await writeFile(known, `${name} ${type} ${key}\n`);
  const options = [
    ...['BatchMode=yes', 'StrictHostKeyChecking=yes', `UserKnownHostsFile=${known}`],
    ...[`IdentityFile=${join(folder, 'reader')}`, 'IdentitiesOnly=yes'],
  ].flatMap(option => ['-o', option]);
  return ['-F', lab.paths.sshConfig, ...options, '-l', 'core', name];
}
