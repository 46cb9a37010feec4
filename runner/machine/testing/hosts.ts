/** The hosts that the contract of `Machine` is tested on, and a recorder of a job's output. */
import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, describe, type TestContext } from 'node:test';
import { localMachine } from '../local.ts';
import type { Chunk, Job, Machine } from '../machine.ts';
import { sshMachine } from '../ssh.ts';
import type { Recipe } from './process.ts';
import { cannotRunSshd, TestSshd } from './sshd.ts';

interface TestHost {
  /** Another runner's view of the same host. */
  machine(): Machine;
  /** Where jobs are kept there. */
  root: string;
  /** How another process makes a machine of it. */
  recipe: Recipe;
  end(): Promise<void>;
}

const HOSTS = [
  { name: 'the workstation', skip: false, open: workstation },
  { name: 'a machine over ssh', skip: cannotRunSshd(), open: overSsh },
];

/** What a suite works on: a host, and a runner's view of it. There while its tests run. */
export interface Grounds {
  host: TestHost;
  machine: Machine;
}

/** A suite, once for each kind of host, whose name ends the suite's. */
export function onEachHost(what: string, tests: (on: Grounds) => void): void {
  for (const kind of HOSTS) {
    describe(`${what} ${kind.name}`, { skip: kind.skip, timeout: 900_000 }, () => {
      const on = {} as Grounds;
      const machines: Machine[] = [];
      before(async () => {
        const host = await kind.open();
        on.host = { ...host, machine: () => machines[machines.push(host.machine()) - 1]! };
        on.machine = on.host.machine();
      });
      after(() => Promise.all(machines.map(machine => machine.close())).then(on.host?.end));
      tests(on);
    });
  }
}

async function workstation(): Promise<TestHost> {
  const dir = mkdtempSync(join(tmpdir(), 'kfs-local-'));
  const paths = { spool: join(dir, 'jobs'), workdir: join(dir, 'work') };
  return {
    root: paths.spool,
    recipe: { module: 'local.ts', expression: `localMachine('workstation', ${JSON.stringify(paths)})` },
    machine: () => localMachine('workstation', paths),
    end: () => rm(dir, { recursive: true, force: true, maxRetries: 20, retryDelay: 100 }),
  };
}

async function overSsh(): Promise<TestHost> {
  const sshd = await TestSshd.start();
  const target = { name: sshd.name, configFile: sshd.configFile };
  return {
    root: join(sshd.dir, 'home', '.local', 'state', 'kfs'),
    recipe: { module: 'ssh.ts', expression: `sshMachine(${JSON.stringify(target)})` },
    machine: () => sshMachine(target),
    end: () => sshd.stop(),
  };
}

/** A workstation that ends with the test. */
export async function testWorkstation(t: TestContext): Promise<Machine> {
  const host = await workstation();
  const machine = host.machine();
  t.after(() => machine.close().then(host.end));
  return machine;
}

let count = 0;

/** A job with a fresh id. */
export const job = (script: string, more: Partial<Job> = {}): Job => ({
  id: `test-${process.pid}-${++count}`,
  script,
  env: {},
  timeoutMs: 60_000,
  size: { columns: 80, rows: 24 },
  ...more,
});

/** Keeps what came, and lets a test wait for it. */
export class Recorder {
  bytes = Buffer.alloc(0);
  #waiters: (() => void)[] = [];

  readonly sink = (chunk: Chunk): void => {
    if (chunk.offset !== this.bytes.length)
      throw new Error(`a gap: ${this.bytes.length}, then ${chunk.offset}`);
    this.bytes = Buffer.concat([this.bytes, chunk.bytes]);
    for (const wake of this.#waiters.splice(0)) wake();
  };

  get text(): string {
    return this.bytes.toString('latin1').replaceAll('\r\n', '\n');
  }

  async until(text: string): Promise<void> {
    while (!this.text.includes(text)) await new Promise<void>(wake => this.#waiters.push(wake));
  }
}

/** Follows a job from its first byte. */
export function watch(machine: Machine, id: string) {
  const seen = new Recorder();
  return { id, seen, ending: machine.follow(id, 0, seen.sink) };
}

/** Starts a job and follows it. Resolves once it has printed `ready`. */
export async function begin(machine: Machine, script: string, ready = '', more?: Partial<Job>) {
  const it = job(script, more);
  await machine.start(it);
  const watched = watch(machine, it.id);
  await watched.seen.until(ready);
  return watched;
}

/** Follows a job from its first byte to its end. */
export async function collect(machine: Machine, id: string) {
  const { seen, ending } = watch(machine, id);
  return { ending: await ending, text: seen.text, bytes: seen.bytes };
}

export async function runJob(machine: Machine, script: string, more?: Partial<Job>) {
  const it = job(script, more);
  await machine.start(it);
  return collect(machine, it.id).finally(() => machine.forget(it.id));
}
