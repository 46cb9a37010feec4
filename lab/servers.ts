/**
 * Servers that a household has beside its cluster, such as the one for backups. They listen at the workstation's address
 * inside the lab, end with the lab, and start with it again until they're switched off.
 */
import { closeSync, existsSync, mkdirSync, openSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { z } from 'zod';
import { KfsError } from '../base/errors.ts';
import { findProgram } from '../base/host-packages.ts';
import { readJsonIfIntact } from '../base/json-file.ts';
import { replaceFile } from '../base/replace-file.ts';
import { notedPid } from './noted-process.ts';
import type { LabPaths } from './paths.ts';
import { insideLabArgv } from './ssh.ts';

const orderSchema = z.object({ argv: z.array(z.string()), address: z.string(), port: z.number() });

/** The command runs in the server's own directory. */
export type ServerOrder = z.infer<typeof orderSchema>;

const PATIENCE_MS = 30_000;

export class LabServer {
  readonly folder: string;
  readonly #name: string;
  readonly #orderFile: string;
  readonly #pidFile: string;
  readonly #log: string;

  constructor(paths: LabPaths, name: string) {
    this.#name = name;
    this.folder = join(paths.servers, name);
    this.#orderFile = join(this.folder, 'order.json');
    this.#pidFile = join(paths.run, `${name}.server`);
    this.#log = join(paths.logs, `${name}.log`);
  }

  /** Replaces the server that runs, and resolves when the new one answers. */
  async switchOn(keeperPid: string, order: ServerOrder): Promise<void> {
    await this.switchOff();
    await this.#start(keeperPid, order);
    replaceFile(this.#orderFile, JSON.stringify(order));
  }

  async switchOff(): Promise<void> {
    rmSync(this.#orderFile, { force: true });
    const pid = this.#pid();
    if (pid) process.kill(-pid, 'SIGKILL');
    while (this.#pid()) await sleep(20);
  }

  isRunning(): boolean {
    return this.#pid() !== undefined;
  }

  /** After the lab has started. */
  async resume(keeperPid: string): Promise<void> {
    const order = readJsonIfIntact(this.#orderFile, orderSchema);
    if (order) await this.#start(keeperPid, order);
  }

  async #start(keeperPid: string, { argv, address, port }: ServerOrder): Promise<void> {
    mkdirSync(this.folder, { recursive: true });
    const [nsenter, ...words] = insideLabArgv(keeperPid, ['env', `--chdir=${this.folder}`, ...argv]);
    // execa passes on any file descriptor, but its types know only those up to 9.
    const log = openSync(this.#log, 'w') as 3;
    const child = execa(nsenter!, ['--pid', ...words], {
      stdio: ['ignore', log, log],
      detached: true,
      reject: false,
    });
    closeSync(log);
    child.nodeChildProcess.unref();
    replaceFile(this.#pidFile, String(child.pid));
    const [probe, ...probeWords] = insideLabArgv(keeperPid, [findProgram('nc.openbsd')!, '-z', address]);
    for (const end = Date.now() + PATIENCE_MS; Date.now() < end; await sleep(100)) {
      if (!(await execa(probe!, [...probeWords, String(port)], { reject: false })).failed) return;
      if (!this.#pid()) break;
    }
    throw new KfsError('lab-failed', `the lab's server for ${this.#name} didn't start`, {
      next: `read its log: ${this.#log}`,
    });
  }

  /** The number of its process group. */
  #pid(): number | undefined {
    return notedPid(this.#pidFile, [`--chdir=${this.folder}`]);
  }
}

export const serversOf = (paths: LabPaths): LabServer[] =>
  existsSync(paths.servers) ? readdirSync(paths.servers).map(name => new LabServer(paths, name)) : [];
