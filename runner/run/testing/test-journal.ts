/** Builds the events of a journal with short calls, and derives the cells from them. */

import type { Manifest, Step } from '../../book/manifest.ts';
import type { Cell, JournalEvent, Outcome, RunMode } from '../../events.ts';
import type { Recorded } from '../../journal/journal.ts';
import type { Plan } from '../../plan.ts';
import type { PlanRules } from '../../plan-rules.ts';
import { Cells } from '../cells/derive.ts';
import { History } from '../cells/history.ts';
import { Book } from '../cells/subjects.ts';
import { TEST_RULES } from './plan.ts';

export interface RunOptions {
  subject?: string;
  outcome?: Outcome;
  mode?: RunMode;
  inputs?: Record<string, string>;
  /** As if the step had had another text then. */
  digest?: string;
}

export class TestJournal {
  readonly #events: JournalEvent[] = [];
  readonly #ids = new Map<string, string>();
  readonly #rules: PlanRules;
  #manifest: Manifest;
  #plan: Plan | null;
  #values: Record<string, string> = {};
  /** As the journal keeps them: of what was run, by digest. */
  readonly #texts = new Map<string, Step>();

  constructor(manifest: Manifest, plan: Plan | null = null, rules: PlanRules = TEST_RULES) {
    this.#rules = rules;
    this.#manifest = manifest;
    this.#plan = plan;
  }

  /** A run from start to end; without an outcome it goes on. */
  run(
    step: string,
    { subject = 'workstation', outcome, mode = 'run', inputs, digest }: RunOptions = {},
  ): string {
    const run = `run-${this.#events.length}`;
    const { kind, digest: present } = this.step(step);
    this.#texts.set(present, this.step(step));
    const cell = { ...this.#cell(step, subject), ...(inputs && { inputs }), ...(digest && { digest }) };
    this.add({ type: 'run.started', ...cell, run, kind, mode, by: 'test' });
    if (outcome) this.finish(run, outcome);
    return run;
  }

  finish(run: string, outcome: Outcome): void {
    this.add({ type: 'run.finished', at: this.#events.length, run, outcome, reason: `it ${outcome}` });
  }

  done(step: string, options: RunOptions = {}): string {
    return this.run(step, { outcome: 'done', ...options });
  }

  seen(machine: string, identity: string): void {
    this.#ids.set(machine, identity);
    this.add({ type: 'machine.seen', at: this.#events.length, machine, identity, bootId: 'boot' });
  }

  accepted(step: string, subject = 'workstation'): void {
    this.add({ type: 'cell.accepted', ...this.#cell(step, subject) });
  }

  add(event: JournalEvent): void {
    this.#events.push(event);
  }

  /** The book is written anew. */
  now(manifest: Manifest): void {
    this.#manifest = manifest;
  }

  values(values: Record<string, string>): void {
    this.#values = values;
  }

  step(id: string): Step {
    return this.#manifest.steps.find(step => step.id === id)!;
  }

  recorded(): Recorded[] {
    return this.#events.map((event, index) => ({ seq: index + 1, event }));
  }

  cells(history = new History(this.recorded())): Cells {
    const inputs = (step: Step) => this.#inputs(step.id);
    const text = (digest: string) => this.#texts.get(digest);
    return new Cells({ book: new Book(this.#manifest, this.#plan, this.#rules), history, inputs, text });
  }

  cell(step: string, subject = 'workstation'): Cell {
    return this.cells().cell({ step, subject })!;
  }

  status(step: string, subject = 'workstation'): string {
    return this.cell(step, subject).status;
  }

  /** Of all steps on the workstation, in the book's order. */
  statuses(): string {
    return this.#manifest.steps.map(({ id }) => this.status(id)).join(' ');
  }

  /** What an event says about a cell now. */
  #cell(step: string, subject: string) {
    const identity = subject === 'workstation' ? subject : (this.#ids.get(subject) ?? `plan:${subject}`);
    const { digest } = this.step(step);
    return { at: this.#events.length, step, subject, identity, digest, inputs: this.#inputs(step) };
  }

  #inputs(step: string): Record<string, string> {
    const { variables } = this.step(step);
    return Object.fromEntries(Object.entries(this.#values).filter(([name]) => variables.includes(name)));
  }
}
