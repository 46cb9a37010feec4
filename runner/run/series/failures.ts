/**
 * What a failure in a series holds up. A machine on which something failed is left out of what follows, and the others
 * go on: they wait for it only where a step of theirs needs it. What fails on the workstation, or on the last machine
 * that was left, ends the series. With `keepGoing` nothing does, and nobody is left out.
 */
import { isGood } from '../../events.ts';
import type { Core } from '../core.ts';
import type { RunResult } from '../runner.ts';

export class Failures {
  readonly #core: Core;
  readonly #keepGoing: boolean;
  readonly #machines = new Set<string>();
  #ofWorkstation = false;

  constructor(core: Core, keepGoing: boolean) {
    this.#core = core;
    this.#keepGoing = keepGoing;
  }

  take({ subject, outcome, code }: RunResult): void {
    if (isGood(outcome) || this.#keepGoing) return;
    if (subject !== 'workstation') this.#machines.add(subject);
    // What only waits for a machine that has failed is that one's failure.
    else if (code !== 'needs-unproven' || this.#machines.size === 0) this.#ofWorkstation = true;
  }

  /** Whether a machine is left out from here on. */
  at(subject: string): boolean {
    return this.#machines.has(subject);
  }

  get endAll(): boolean {
    if (this.#ofWorkstation) return true;
    const machines = this.#core.book.plan?.machines ?? [];
    return this.#machines.size > 0 && machines.every(({ name }) => this.at(name));
  }
}
