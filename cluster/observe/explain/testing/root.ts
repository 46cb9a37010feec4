/** A directory in place of a machine's root, in which the real probe runs. Its /proc and its systemctl are stand-ins. */
import { createHash } from 'node:crypto';
import { chmodSync, mkdirSync, readFileSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { probeScript, type Request } from '../inventory.ts';

export const SSH_UNIT =
  '[Unit]\nDescription=OpenBSD Secure Shell server\n[Install]\nWantedBy=multi-user.target\n';
const SSH_CONFIG = 'Host *\n';
const md5 = (text: string): string => createHash('md5').update(text).digest('hex');

const IMAGE = {
  '/etc/ssh/ssh_config': SSH_CONFIG,
  '/etc/shells': '/bin/sh\n',
  '/usr/sbin/sshd': '\0',
  '/usr/lib/systemd/system/ssh.service': SSH_UNIT,
  '/usr/lib/systemd/system/idle.service': '[Service]\n',
  '/var/lib/dpkg/info/ssh.list':
    '/etc/ssh\n/etc/ssh/ssh_config\n/usr/sbin/sshd\n/usr/lib/systemd/system/ssh.service\n',
  '/var/lib/dpkg/info/ssh.md5sums': `${md5(SSH_UNIT)}  usr/lib/systemd/system/ssh.service\n`,
  '/var/lib/dpkg/status': `Package: ssh\nVersion: 1:10\nConffiles:\n /etc/ssh/ssh_config ${md5(SSH_CONFIG)}\nDescription: secure shell\n more: of it\n`,
  '/usr/lib/os-release': 'ID=debian\n',
};

export class TestRoot {
  readonly path: string;
  readonly #units: { unit: string; sub: string; description: string }[] = [];
  #sockets = '';

  constructor(path: string) {
    this.path = path;
    for (const [file, text] of Object.entries(IMAGE)) this.write(file, text);
    // Whatever comes next must have a later ctime than the image, and that clock moves in steps.
    const ctime = (file: string) => statSync(join(path, file), { bigint: true }).ctimeNs;
    do this.write('/bin/systemctl', '#!/bin/sh\ncat units.json\n', 0o755);
    while (ctime('/bin/systemctl') <= ctime('/usr/lib/os-release'));
    this.write('/proc/self/cgroup', '0::/user.slice/own.scope\n');
    this.start('ssh.service', { pid: 40, binary: '/usr/sbin/sshd', port: 22 });
  }

  write(file: string, contents: string | Buffer, mode = 0o644): void {
    writeFileSync(this.#place(file), contents);
    chmodSync(join(this.path, file), mode);
  }

  link(file: string, target: string): void {
    this.remove(file);
    symlinkSync(target, this.#place(file));
  }

  remove(file: string): void {
    rmSync(join(this.path, file), { force: true });
  }

  read(file: string): string {
    return readFileSync(join(this.path, file), 'utf8');
  }

  /** `secret` goes into the unit's description and the process's arguments. */
  start(
    unit: string,
    process: { pid: number; binary: string; port?: number; cgroup?: string },
    secret = '',
  ): void {
    const { pid, binary, port, cgroup = `/system.slice/${unit}` } = process;
    this.#units.push({ unit, sub: 'running', description: secret });
    this.write('/units.json', JSON.stringify(this.#units));
    this.link(`/proc/${pid}/exe`, binary);
    this.write(`/proc/${pid}/status`, `Name:\t${binary.split('/').at(-1)?.slice(0, 15)}\nUid:\t0\t0\t0\t0\n`);
    this.write(`/proc/${pid}/cgroup`, `0::${cgroup}\n`);
    this.write(`/proc/${pid}/cmdline`, `${binary}\0${secret}`);
    if (port === undefined) return;
    this.link(`/proc/${pid}/fd/3`, `socket:[${pid}]`);
    this.#sockets += `0: 0100007F:${port.toString(16)} 00000000:0000 0A 0:0 0:0 0 0 0 ${pid}\n`;
    this.write('/proc/net/tcp', `heading\n${this.#sockets}`);
  }

  /** Everything that leaves the machine. */
  async probe(request: Request): Promise<string> {
    const env = { PATH: `${this.path}/bin:${process.env.PATH}` };
    return (await execa('python3', ['-I', '-B', '-'], { cwd: this.path, env, input: probeScript(request) }))
      .stdout;
  }

  #place(file: string): string {
    mkdirSync(dirname(join(this.path, file)), { recursive: true });
    return join(this.path, file);
  }
}
