/** The run engine: wires journal, hosts and the order of work into the `Runner` that server and command line ask. */

import { isDeepStrictEqual } from 'node:util';
import { KfsError } from '../../base/errors.ts';
import type { Manifest } from '../book/manifest.ts';
import type { Cell, RunMode } from '../events.ts';
import { openJournal } from '../journal/journal.ts';
import { readTranscript } from '../journal/transcript.ts';
import type { Machine, Size } from '../machine/machine.ts';
import { machineNamed } from '../machine/named.ts';
import type { Plan } from '../plan.ts';
import type { PlanRules } from '../plan-rules.ts';
import type { StatePaths } from '../state.ts';
import type { ActiveRun } from './active-run.ts';
import { newVersionRefusal } from './attempt/new-version.ts';
import { rejoinLater, resume } from './attempt/resume.ts';
import { runCell } from './attempt/run-cell.ts';
import { identityByName, isOpen } from './cells/history.ts';
import { Book } from './cells/subjects.ts';
import { Core } from './core.ts';
import { usedBy } from './environment.ts';
import { Hosts } from './hosts.ts';
import type { PowerDriver } from './power.ts';
import type {
  Foreseen,
  Previewed,
  Runner,
  RunRequest,
  RunResult,
  Selection,
  SeriesOptions,
} from './runner.ts';
import type { Closed } from './series/closure.ts';
import { foresee } from './series/foresee.ts';
import { joining } from './series/joining.ts';
import { leftOut } from './series/selection.ts';
import { assertSeries, destroying, preview, runSeries } from './series/series.ts';

export { readCells } from './cells/read-cells.ts';
export type { PowerDriver } from './power.ts';

const MINUTE = 60_000;
/** The most bytes of a transcript in one answer. */
const MOST_BYTES = 64 * 1024 * 1024;

export interface RunnerOptions<P extends Plan = Plan> {
  manifest: Manifest;
  plan: P | null;
  rules: PlanRules<P>;
  paths: StatePaths;
  /**
   * The plan as it is on disk now, asked for between the steps of a series: a step of the book may write it.
   * Undefined when it cannot be read; then the one that is known stays.
   */
  planOnDisk?: () => P | null | undefined;
  /** Another way to reach a machine, or the workstation; null for the usual one. */
  machines?: (name: string) => Machine | null;
  /** Who does a person's work on a machine; null where a person does it. */
  power?: (machine: P['machines'][number]) => PowerDriver | null;
  /** How many subjects of a step run at once; default 4. */
  parallel?: number;
  /** How long a lost link is tried anew before the run counts as lost; default 5 minutes, in milliseconds. */
  patienceMs?: number;
}

/** Opens the journal, as its only writer: throws state-busy, state-broken, disk-full, or plan-invalid. */
export async function createRunner<P extends Plan>(options: RunnerOptions<P>): Promise<Runner<P>> {
  options.rules.assertUsable(options.plan, options.paths);
  const journal = openJournal(options.paths);
  try {
    const places = { ...options.paths, sshConfig: options.rules.sshConfig(options.paths) };
    const hosts = new Hosts(name => options.machines?.(name) ?? machineNamed(name, places));
    const core = new Core({
      ...options,
      journal,
      hosts,
      power: options.power ?? (() => null),
      patienceMs: options.patienceMs ?? 5 * MINUTE,
    });
    core.retryLater = run => rejoinLater(core, run);
    options.rules.render(options.plan, options.paths);
    return new Engine(core, options.parallel ?? 4, options.planOnDisk ?? (() => undefined));
  } catch (error) {
    journal.close();
    throw error;
  }
}

export class Engine<P extends Plan> implements Runner<P> {
  readonly rules: PlanRules<P>;
  readonly #core: Core;
  readonly #parallel: number;
  readonly #planOnDisk: () => P | null | undefined;
  readonly #running = new Set<Promise<unknown>>();
  #closed: Promise<void> | undefined;

  constructor(core: Core, parallel: number, planOnDisk: () => P | null | undefined) {
    this.#core = core;
    this.rules = core.book.rules as PlanRules<P>;
    this.#parallel = parallel;
    this.#planOnDisk = planOnDisk;
  }

  manifest(): Manifest {
    return this.#core.book.manifest;
  }

  setManifest(manifest: Manifest): void {
    this.#core.setBook(manifest, this.#core.book.plan);
  }

  plan(): P | null {
    return this.#core.book.plan as P | null;
  }

  setPlan(plan: P | null): void {
    const { paths, hosts } = this.#core;
    this.rules.assertUsable(plan, paths);
    const changed = this.rules.render(plan, paths);
    this.#core.setBook(this.#core.book.manifest, plan);
    if (changed.includes(paths.sshConfig)) hosts.closeIdle();
  }

  cells(): Cell[] {
    return this.#core.cells().all();
  }

  cell(step: string, subject: string): Cell | undefined {
    return this.#core.cells().cell({ step, subject });
  }

  environment(step: string, subject: string): Record<string, string> {
    return this.#core.environment(this.#core.step(step), subject);
  }

  staleUnder(plan: P): Cell[] {
    const now = this.#core.cells();
    const then = this.#core.cellsUnder(new Book(this.#core.book.manifest, plan, this.rules));
    return then.all().filter(cell => cell.status === 'stale' && now.cell(cell)?.status !== 'stale');
  }

  joining(machines: string[], off?: string[]): Closed {
    return joining(this.#core, machines, off);
  }

  async forget(machines: string[]): Promise<void> {
    const { history } = this.#core;
    for (const machine of machines) {
      const identity = identityByName(machine);
      if (history.identity(machine) === identity) continue;
      await this.#core.emit({ type: 'machine.seen', at: Date.now(), machine, identity, bootId: '' });
    }
  }

  subscribe(listener: Parameters<Runner['subscribe']>[0]): () => void {
    return this.#core.announcer.subscribe(listener);
  }

  run(request: RunRequest): Promise<RunResult> {
    return this.#tracked(runCell(this.#core, request));
  }

  async series(selection: Selection, options: SeriesOptions): Promise<RunResult[]> {
    assertSeries(options);
    const settings = { parallel: this.#parallel, refreshPlan: () => this.#refreshPlan() };
    return this.#tracked(runSeries(this.#core, selection, options, settings));
  }

  #refreshPlan(): boolean {
    const plan = this.#planOnDisk();
    if (plan === undefined || isDeepStrictEqual(plan, this.plan())) return false;
    this.setPlan(plan);
    return true;
  }

  preview(selection: Selection, options?: SeriesOptions): Previewed[] {
    return preview(this.#core, selection, options);
  }

  foresee(selection: Selection, mode: RunMode): Foreseen[] {
    return foresee(this.#core, selection, mode);
  }

  destroying(selection: Selection): Required<Previewed>[] {
    return destroying(this.#core, selection);
  }

  leftOut(selection: Selection): string {
    return leftOut(this.#core.book, this.#core.cells(), selection);
  }

  async stop(run: string, force: boolean): Promise<void> {
    await this.#active(run).stop(force);
  }

  async input(run: string, bytes: Uint8Array): Promise<void> {
    const active = this.#active(run);
    if (active.onHost) await active.machine.input(run, bytes);
  }

  async resize(run: string, size: Size): Promise<void> {
    const active = this.#active(run);
    active.fields.size = size;
    active.resized?.(size);
    if (active.onHost) await active.machine.resize(run, size);
  }

  handsDone(run: string): void {
    const { handsDone, step } = this.#active(run);
    if (!handsDone) throw new KfsError('refused', `step \`${step.id}\` isn't waiting for you`);
    handsDone('reader');
  }

  accept(step: string, subject: string, digest: string): void | Promise<void> {
    const core = this.#core;
    const found = core.step(step);
    if (found.digest !== digest)
      throw new KfsError('step-changed', `step \`${step}\` has changed since you last loaded the book`);
    if (core.cells().stale({ step, subject }) === undefined)
      throw new KfsError(
        'refused',
        `step \`${step}\` isn't stale on ${subject}, so there is nothing to accept`,
      );
    const upgrade = newVersionRefusal(core.cells(), { step, subject });
    if (upgrade) throw upgrade;
    const inputs = usedBy(found, core.environment(found, subject));
    const identity = core.history.identity(subject);
    void core.emit({ type: 'cell.accepted', at: Date.now(), step, subject, identity, digest, inputs });
  }

  resume(): Promise<void> {
    return resume(this.#core);
  }

  transcript(
    run: string,
    offset = 0,
    length = MOST_BYTES,
  ): { bytes: Uint8Array; total: number; complete: boolean } {
    const record = this.#core.history.run(run);
    // Asked first: what is read afterwards is then all there is.
    const complete = record !== undefined && !isOpen(record);
    return { ...readTranscript(this.#core.paths, run, offset, Math.min(length, MOST_BYTES)), complete };
  }

  machine(name: string): Machine {
    return this.#core.hosts.machine(name);
  }

  close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  [Symbol.asyncDispose] = () => this.close();

  async #close(): Promise<void> {
    this.#core.detach();
    const results = [...this.#core.active.values()].map(({ result }) => result);
    await Promise.allSettled([...this.#running, ...results]);
    await Promise.allSettled(this.#core.tidying);
    await this.#core.hosts.close();
    this.#core.journal.close();
  }

  #active(run: string): ActiveRun {
    const active = this.#core.active.get(run);
    if (active) return active;
    throw new KfsError('refused', `run ${run} has ended, or belongs to another runner`);
  }

  #tracked<T>(work: Promise<T>): Promise<T> {
    const tracked = work.catch(() => {}).finally(() => this.#running.delete(tracked));
    this.#running.add(tracked);
    return work;
  }
}
