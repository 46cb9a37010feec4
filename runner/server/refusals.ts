/** Why steps didn't begin. A refusal changes no cell, so it's kept here for all pages, until its reason may be gone. */
import type { Cell, JournalEvent } from '../events.ts';
import { type CellRef, keyOf } from '../run/cells/subjects.ts';

export class Refusals {
  readonly #reasons = new Map<string, { step: string; reason: string }>();
  readonly #changed: () => void;

  constructor(changed: () => void) {
    this.#changed = changed;
  }

  of(cell: CellRef): string | undefined {
    return this.#reasons.get(keyOf(cell))?.reason;
  }

  add(cell: CellRef, reason: string): void {
    this.#reasons.set(keyOf(cell), { step: cell.step, reason });
    this.#changed();
  }

  clear(): void {
    this.#reasons.clear();
  }

  /** The same step on other machines leaves a refusal alone, because one click runs them all. */
  hear(event: JournalEvent, cell: Cell | undefined): void {
    if (!cell || !['run.started', 'run.finished', 'cell.accepted'].includes(event.type)) return;
    for (const [key, { step }] of this.#reasons)
      if (step !== cell.step || key === keyOf(cell)) this.#reasons.delete(key);
    if (event.type === 'run.finished' && event.outcome === 'refused') this.add(cell, event.reason);
  }
}
