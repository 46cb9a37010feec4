/**
 * A machine that gets the mirror even if it can't reach the workstation, or if nobody serves the mirror there. A script
 * that uses `$KFS_MIRROR` then gets an address on the machine's own loopback interface, which leads back through ssh.
 * The direct way goes first, because only that outlives the runner.
 */
import { join } from 'node:path';
import { SshCarrier } from '../../runner/machine/connection.ts';
import { HostMachine } from '../../runner/machine/host.ts';
import type { Captured, Ending, Job, Machine, SshTarget } from '../../runner/machine/machine.ts';
import { serveMirror } from '../../software/serve.ts';
import { sha256 } from '../../software/sums.ts';

type Env = Record<string, string>;

interface Route {
  env: Env;
  close(): Promise<void>;
}

/** Compares the list, because a laptop's former address may now be another computer's. */
const PROBE = 'curl --fail --silent --max-time 3 "$KFS_MIRROR/SHA256SUMS" | sha256sum';
const PROBE_MS = 30_000;

export class MirroredMachine extends HostMachine {
  readonly #carrier: SshCarrier;
  readonly #mirror: string;
  /** By job. */
  readonly #routes = new Map<string, Route>();

  constructor(target: SshTarget, mirror: string) {
    const carrier = new SshCarrier(target);
    super(carrier);
    this.#carrier = carrier;
    this.#mirror = mirror;
  }

  override async start(job: Job, signal?: AbortSignal): Promise<{ bootId: string }> {
    await this.#release(job.id);
    const route = await this.#route(job.script, job.env, signal);
    if (route) this.#routes.set(job.id, route);
    return super.start({ ...job, env: route?.env ?? job.env }, signal);
  }

  override async follow(...args: Parameters<Machine['follow']>): Promise<Ending> {
    const ending = await super.follow(...args);
    await this.#release(args[0]);
    return ending;
  }

  override async capture(
    script: string,
    env: Env,
    timeoutMs: number,
    signal?: AbortSignal,
  ): Promise<Captured> {
    const route = await this.#route(script, env, signal);
    try {
      return await super.capture(script, route?.env ?? env, timeoutMs, signal);
    } finally {
      await route?.close();
    }
  }

  override async close(): Promise<void> {
    await Promise.all([...this.#routes.keys()].map(id => this.#release(id)));
    await super.close();
  }

  async #release(id: string): Promise<void> {
    const route = this.#routes.get(id);
    this.#routes.delete(id);
    await route?.close();
  }

  /** Undefined if the script keeps the plan's address. */
  async #route(script: string, env: Env, signal?: AbortSignal): Promise<Route | undefined> {
    if (!env.KFS_MIRROR || !/\bKFS_MIRROR\b/.test(script)) return undefined;
    const list = await sha256(join(this.#mirror, 'SHA256SUMS')).catch(() => undefined);
    if (!list || (await super.capture(PROBE, env, PROBE_MS, signal)).output.includes(list)) return undefined;
    const server = await serveMirror(this.#mirror, '127.0.0.1', 0);
    const forward = await this.#carrier.forward(Number(new URL(server.url).port)).catch(async error => {
      await server.close();
      throw error;
    });
    const close = async () => {
      await forward?.cancel();
      await server.close();
    };
    return { env: forward ? { ...env, KFS_MIRROR: `http://127.0.0.1:${forward.port}` } : env, close };
  }
}
