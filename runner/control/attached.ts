/** The runner of a command while `kfs start` owns the journal: it reads the journal itself, and has the server do the work. */

import type { Socket } from 'node:net';
import { KfsError } from '../../base/errors.ts';
import type { Manifest } from '../book/manifest.ts';
import { readJournal } from '../journal/read-journal.ts';
import type { Size } from '../machine/machine.ts';
import { machineNamed } from '../machine/named.ts';
import type { Plan } from '../plan.ts';
import type { PlanRules } from '../plan-rules.ts';
import { Core } from '../run/core.ts';
import { Engine } from '../run/engine.ts';
import { Hosts } from '../run/hosts.ts';
import type { Runner, RunResult, Selection, SeriesOptions } from '../run/runner.ts';
import type { Round } from '../run/series/rounds.ts';
import type { StatePaths } from '../state.ts';
import { type Answer, type Request, receive, send } from './messages.ts';
import { dial } from './socket.ts';

type PlanOnDisk<P> = () => P | null | undefined;

/** Undefined if `kfs start` doesn't run in this state directory. */
export async function attach<P extends Plan>(
  manifest: Manifest,
  paths: StatePaths,
  rules: PlanRules<P>,
  planOnDisk: PlanOnDisk<P>,
): Promise<Runner<P> | undefined> {
  const socket = await dial(paths);
  if (!socket) return undefined;
  const readOnly = (): never => {
    throw new Error('only the server writes to the journal');
  };
  const core = new Core({
    manifest,
    paths,
    rules,
    plan: planOnDisk() ?? null,
    journal: { ...readJournal(paths), append: readOnly, keepText: readOnly },
    hosts: new Hosts(name => machineNamed(name, { ...paths, sshConfig: rules.sshConfig(paths) })),
    power: () => null,
    patienceMs: 0,
  });
  return new AttachedRunner(core, socket, planOnDisk);
}

class AttachedRunner<P extends Plan> extends Engine<P> {
  readonly attached = true;
  readonly #core: Core;
  readonly #socket: Socket;
  readonly #planOnDisk: PlanOnDisk<P>;
  readonly #pending = new Map<number, PromiseWithResolvers<unknown>>();
  #lastId = 0;

  constructor(core: Core, socket: Socket, planOnDisk: PlanOnDisk<P>) {
    super(core, 1, planOnDisk);
    this.#core = core;
    this.#socket = socket;
    this.#planOnDisk = planOnDisk;
    receive(socket, answer => this.#take(answer as Answer));
    socket.on('close', () => {
      for (const { reject } of this.#pending.values()) reject(serverEnded());
    });
  }

  /** `ended` isn't called, because the server saves the ends of chapters itself. */
  override async series(
    selection: Selection,
    { signal, onStop, ended: _, ...options }: SeriesOptions,
  ): Promise<RunResult[]> {
    if (signal?.aborted) return [];
    const abort = () => this.#notify({ type: 'abort' });
    signal?.addEventListener('abort', abort);
    const asked = this.#ask({ type: 'series', book: this.manifest().digest, selection, options });
    const { results, stopped } = (await asked.finally(() =>
      signal?.removeEventListener('abort', abort),
    )) as Round;
    if (stopped) onStop?.();
    // A step may have written the plan.
    this.#core.setBook(this.manifest(), this.#planOnDisk() ?? this.plan());
    return results;
  }

  override async accept(step: string, subject: string, digest: string): Promise<void> {
    await this.#ask({ type: 'accept', step, subject, digest });
  }

  override async forget(machines: string[]): Promise<void> {
    await this.#ask({ type: 'forget', machines });
  }

  override async stop(run: string, force: boolean): Promise<void> {
    await this.#ask({ type: 'stop', run, force });
  }

  override async input(run: string, bytes: Uint8Array): Promise<void> {
    await this.#ask({ type: 'input', run, bytes: Buffer.from(bytes).toString('base64') });
  }

  override async resize(run: string, size: Size): Promise<void> {
    await this.#ask({ type: 'resize', run, size });
  }

  override handsDone(run: string): void {
    this.#notify({ type: 'hands', run });
  }

  /** The server has already found what earlier runners left. */
  override async resume(): Promise<void> {}

  override close(): Promise<void> {
    this.#socket.destroy();
    return super.close();
  }

  /** For requests that fail only if the run or the server has ended, which the series then reports. */
  #notify(request: Request): void {
    this.#ask(request).catch(() => {});
  }

  #ask(request: Request): Promise<unknown> {
    if (this.#socket.destroyed) return Promise.reject(serverEnded());
    const id = ++this.#lastId;
    const answer = Promise.withResolvers<unknown>();
    this.#pending.set(id, answer);
    void send(this.#socket, { id, plan: this.#core.paths.plan, request });
    return answer.promise.finally(() => this.#pending.delete(id));
  }

  #take(answer: Answer): void {
    this.#core.catchUp();
    if ('event' in answer) {
      const { event } = answer;
      void this.#core.announce(
        event.type === 'run.output' ? { ...event, bytes: Buffer.from(event.bytes, 'base64') } : event,
      );
    } else if (answer.error) {
      const { code, message, next } = answer.error;
      this.#pending.get(answer.id)?.reject(new KfsError(code, message, { next }));
    } else this.#pending.get(answer.id)?.resolve(answer.value);
  }
}

const serverEnded = (): KfsError =>
  new KfsError(
    'interrupted',
    'kfs start, which did the work, has ended. A running step continues on its machine',
    {
      next: 'run the same command again',
    },
  );
