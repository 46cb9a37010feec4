/** The real engine's ordering and refusals without machines: every step succeeds if its needs are proven. */

import type { Manifest } from '../../runner/book/manifest.ts';
import type { JournalEvent } from '../../runner/events.ts';
import type { Recorded } from '../../runner/journal/journal.ts';
import type { Machine } from '../../runner/machine/machine.ts';
import { unprovenNeed } from '../../runner/run/attempt/unproven-need.ts';
import { Cells } from '../../runner/run/cells/derive.ts';
import { type Book, hostOf, keyOf } from '../../runner/run/cells/subjects.ts';
import { Core } from '../../runner/run/core.ts';
import { inputsOf } from '../../runner/run/environment.ts';
import { Hosts } from '../../runner/run/hosts.ts';
import type { RunRequest, RunResult, Selection } from '../../runner/run/runner.ts';
import { joining } from '../../runner/run/series/joining.ts';
import { inRounds, type Obstacle } from '../../runner/run/series/rounds.ts';
import { runSeries } from '../../runner/run/series/series.ts';
import { interrupts } from '../../runner/run/turns.ts';
import { statePaths } from '../../runner/state.ts';
import { CLUSTER_RULES } from '../plan/for-runner.ts';
import type { Plan } from '../plan/plan.ts';
import { runOf } from './finished.ts';

const WELL = {
  facts: async () => ({ machineId: '' }),
  capture: async () => ({ status: 0, output: '', timedOut: false }),
} as unknown as Machine;

/** No build changes during a simulation, so the variables are computed once instead of after each event. */
class FixedCore extends Core {
  readonly #inputs = inputsOf(this.book, this.paths);

  override cellsUnder(book: Book): Cells {
    if (book !== this.book) return super.cellsUnder(book);
    return new Cells({ book, history: this.history, inputs: this.#inputs });
  }
}

export class Simulation {
  readonly core: Core;
  readonly refusals: string[] = [];
  /** The cells that have run, in order. */
  readonly ran: string[] = [];
  readonly #events: Recorded[];
  #off: string[] = [];

  constructor(manifest: Manifest, plan: Plan, events: Recorded[] = []) {
    this.#events = events;
    const journal = {
      events: (since = 0) => events.slice(since),
      text: () => undefined,
    } as unknown as Core['journal'];
    this.core = new FixedCore({
      rules: CLUSTER_RULES,
      manifest,
      plan,
      journal,
      paths: statePaths('/nowhere'),
      hosts: new Hosts(() => WELL),
      power: () => null,
      patienceMs: 0,
    });
  }

  /** A copy of the journal under another plan or book. */
  under(plan: Plan, manifest = this.core.book.manifest): Simulation {
    return new Simulation(manifest, plan, [...this.#events]);
  }

  /** From now on, the name belongs to a machine on which nothing has run. */
  blank(machine: string): void {
    this.#append({
      type: 'machine.seen',
      at: 0,
      machine,
      identity: `disk-${this.#events.length}`,
      bootId: '',
    });
  }

  run(selection: Selection, upgrades = false): Promise<RunResult[]> {
    const runCell = async (_core: Core, request: RunRequest) => this.#runCell(request);
    return runSeries(
      this.core,
      selection,
      { by: 'test', mode: 'run', upgrades },
      { parallel: 4, refreshPlan: () => false, runCell },
    );
  }

  join(names: string[], off: string[] = []): Promise<Obstacle | undefined> {
    this.#off = off;
    return inRounds(
      { cell: (step, subject) => this.core.cells().cell({ step, subject }) },
      () => joining(this.core, names, off),
      async cells => ({ results: await this.run({ what: [], cells }), stopped: false }),
      off,
    );
  }

  #runCell({ step: id, subject, digest, by, mode }: RunRequest): RunResult {
    const { core } = this;
    const step = core.step(id);
    const result = { run: `run-${this.#events.length}`, step: id, subject, durationMs: 0, reason: '' };
    // As if each machine had installed itself over the network, without the stick.
    const need = unprovenNeed(core, { step, subject }, ({ byHand }) => !byHand);
    const waits =
      this.#off.length > 0 &&
      (this.#off.includes(subject) || step.allMachines || interrupts(core, step, subject));
    if (need || waits) {
      const reason = need?.message ?? `waits for ${this.#off}`;
      this.refusals.push(`${id} ${subject}: ${reason}`);
      return { ...result, outcome: 'refused', reason, code: need?.code ?? 'machine-unreachable' };
    }
    if (core.cells().proven(result)) return { ...result, outcome: 'proven' };
    if (hostOf(step, subject) !== 'workstation' && !core.history.machine(subject)) this.blank(subject);
    const { run } = result;
    const [identity, inputs] = [core.history.identity(subject), core.cells().inputs(step, subject)];
    for (const event of runOf(step, { run, subject, identity, digest, inputs, mode, by }, 'done'))
      this.#append(event);
    this.ran.push(keyOf(result));
    return { ...result, outcome: 'done' };
  }

  #append(event: JournalEvent): void {
    this.#events.push({ seq: this.#events.length + 1, event });
    this.core.catchUp();
  }
}
