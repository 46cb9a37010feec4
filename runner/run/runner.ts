/**
 * What the server and the command line ask of the run engine. `engine.ts` implements it.
 */

import type { ErrorCode } from '../../base/errors.ts';
import type { Manifest } from '../book/manifest.ts';
import type { Cell, Outcome, RunEvent, RunMode } from '../events.ts';
import type { Machine, Size } from '../machine/machine.ts';
import type { Plan } from '../plan.ts';
import type { PlanRules } from '../plan-rules.ts';
import type { CellRef } from './cells/subjects.ts';
import type { Closed } from './series/closure.ts';

export interface RunRequest {
  step: string;
  subject: string;
  /** What the asker saw; refused with `step-changed` when it is not the manifest's. */
  digest: string;
  mode: RunMode;
  /** Who asks: `page`, `cli`. */
  by: string;
  /** For `destroys`: the machine's name as typed; headless passes it after an explicit flag. */
  confirm?: string;
  size?: Size;
  /** Nobody looks who could type: a step that reads gets an end of file. */
  unattended?: boolean;
}

export interface RunResult {
  run: string;
  step: string;
  subject: string;
  outcome: Outcome;
  reason: string;
  durationMs: number;
  /** For programs: which kind of refusal or failure, where it has one. */
  code?: ErrorCode;
  /** It was done earlier, and no check has run now. */
  fromJournal?: true;
}

/** What to run: one step, a chapter's slug, a part's slug, or everything; in the book's order. */
export interface Selection {
  /** Ids of steps, slugs of pages, chapters or parts; empty means the whole book. */
  what: string[];
  /** Start here, leaving out what is above: a step, or the first one of a chapter or part. */
  from?: string;
  /** Stop after this step ("run to here"), or after the last one of a chapter or part. */
  to?: string;
  /** Only the steps of the route with this name. */
  route?: string;
  /** Only what is stale. */
  stale?: boolean;
  /** Also the drills that aren't named, on real machines. */
  drills?: boolean;
  /** Only these subjects. */
  subjects?: string[];
  /** Only these cells, without naming their steps: what has happened once doesn't happen again. */
  cells?: CellRef[];
}

export interface Previewed extends CellRef {
  destroys?: string;
}

/** What a run would do for a cell, as far as the journal can tell. `check`: it runs only if its check fails. */
export interface Foreseen extends Previewed {
  does: 'run' | 'check' | 'nothing';
  why?: string;
}

export interface SeriesOptions {
  by: string;
  mode: RunMode;
  /** With mode `check`: look also at what was neither done nor named. */
  all?: boolean;
  /** Go on with what does not need the failed step. */
  keepGoing?: boolean;
  /** The check of each state must fail before its step, else that step fails: proves the check. */
  prove?: boolean;
  /** Every state's check must hold before; running anything is a failure: proves that a second run changes nothing. */
  twice?: boolean;
  /** Only for `kfs upgrade`, and for a restore that builds a new cluster: steps may change a version. */
  upgrades?: boolean;
  /** Subjects whose `destroys` steps may run. */
  destroy?: string[];
  /** As in a request. */
  unattended?: boolean;
  /** Of the terminal that it is shown on. */
  size?: Size;
  signal?: AbortSignal;
  /** Called if the series runs in `kfs start` and somebody stops it there. */
  onStop?: () => void;
  /** Called with each step when it has ended on all its subjects; the next one waits for it. */
  ended?: (step: string, signal?: AbortSignal) => Promise<void>;
}

export interface Runner<P extends Plan = Plan> extends AsyncDisposable {
  /** The steps run in `kfs start`, which owns the state directory. */
  readonly attached?: boolean;
  readonly rules: PlanRules<P>;
  manifest(): Manifest;
  /** A new manifest after the book changed on disk; cells are derived anew. */
  setManifest(manifest: Manifest): void;
  /** null while there is no plan; then only workstation steps without `for` have subjects. */
  plan(): P | null;
  setPlan(plan: P | null): void;
  /** Every cell of the matrix, in the book's order. */
  cells(): Cell[];
  cell(step: string, subject: string): Cell | undefined;
  /** Environment a step sees for a subject: what `kfs plan env` and "show values" print. */
  environment(step: string, subject: string): Record<string, string>;
  /** Cells that would become stale under another plan. */
  staleUnder(plan: P): Cell[];
  /**
   * Events as they happen; after the journal has them. `cell` is the state after the event. Returns the
   * unsubscribe. A listener that takes long over output falls behind and misses pieces of it (the offsets show
   * the gap, `transcript` has the bytes); every other event reaches it, in order.
   */
  subscribe(listener: (event: RunEvent, cell: Cell | undefined) => void | Promise<void>): () => void;
  /** Runs one cell. Never rejects for what can go wrong with a run: the outcome says it. */
  run(request: RunRequest): Promise<RunResult>;
  /** Runs in order, each step on all its subjects in parallel up to a limit. */
  series(selection: Selection, options: SeriesOptions): Promise<RunResult[]>;
  /**
   * What is left to do for these new machines, and for the others because machines have joined or left. Nothing waits
   * for the machines that are `off`.
   */
  joining(machines: string[], off?: string[]): Closed;
  /** Other machines get these names, so what was done on the former ones no longer counts. */
  forget(machines: string[]): Promise<void>;
  /** The cells that `series` would visit. */
  preview(selection: Selection, options?: SeriesOptions): Previewed[];
  /** For each of these cells, what would happen and why. Only a cell that would really destroy something has `destroys`. */
  foresee(selection: Selection, mode: RunMode): Foreseen[];
  /** Of that, the cells for which the reader must type the machine's name. */
  destroying(selection: Selection): Required<Previewed>[];
  /** Tells a person which drills `series` would leave out. Empty if there are none. */
  leftOut(selection: Selection): string;
  stop(run: string, force: boolean): Promise<void>;
  input(run: string, bytes: Uint8Array): Promise<void>;
  resize(run: string, size: Size): Promise<void>;
  /** The person did what the step asks for. */
  handsDone(run: string): void;
  /** Accepts a changed text or input without running it. */
  accept(step: string, subject: string, digest: string): void | Promise<void>;
  /** Finds jobs that earlier runners left on the hosts, re-joins or collects them. Runs in the background once started. */
  resume(): Promise<void>;
  /** Bytes of a run's transcript from an offset on; live runs too (what is there now). */
  transcript(
    run: string,
    offset?: number,
    length?: number,
  ): { bytes: Uint8Array; total: number; complete: boolean };
  machine(name: string): Machine;
  /** Lets running jobs run; closes links and journal. */
  close(): Promise<void>;
}
