import type { CellRef } from '../../../runner/run/cells/subjects.ts';
import type { Runner } from '../../../runner/run/runner.ts';
import type { StatePaths } from '../../../runner/state.ts';
import { answering, type Reach } from './answering.ts';
import { Postponed } from './postponed.ts';

/** Longer than ssh waits for a connection, so that a busy machine isn't taken for one that is off. */
const OFF_AFTER_MS = 20_000;
/** Asking for one that is still off delays new machines, so it's short and rare. */
const BACK_WITHIN_MS = 5000;
const ASK_EVERY_MS = 20_000;

/** The reader may have run a step meanwhile. A machine that was installed anew gets all its steps when it joins. */
function isOver(runner: Runner, { step, subject }: CellRef): boolean {
  const status = runner.cell(step, subject)?.status;
  return status === undefined || status === 'done' || status === 'todo';
}

/**
 * After a run of the reader's own, so that `kfs install status` no longer lists the steps that it has done. A step that
 * this book lacks stays, because the run may be of another book.
 */
export const forgetCaughtUp = (runner: Runner, { install }: StatePaths): Promise<void> =>
  new Postponed(install).forget(
    cell => runner.cell(cell.step, cell.subject) !== undefined && isOver(runner, cell),
  );

export class Absent {
  readonly #postponed: Postponed;
  readonly #reach: Reach;
  readonly #tell: (line: string) => void;
  #askedAt = Number.NEGATIVE_INFINITY;

  constructor(postponed: Postponed, reach: Reach, tell: (line: string) => void) {
    this.#postponed = postponed;
    this.#reach = reach;
    this.#tell = tell;
  }

  async off(names: string[]): Promise<string[]> {
    const on = await answering(this.#reach, names, OFF_AFTER_MS);
    return names.filter(name => !on.includes(name));
  }

  /** Notes what the machines that are off will miss of these cells, and resolves with their names. */
  async excuse(others: string[], cells: CellRef[]): Promise<string[]> {
    const off = await this.off(others);
    const missed = cells.filter(({ subject }) => off.includes(subject));
    await this.#postponed.add(missed);
    for (const name of new Set(missed.map(({ subject }) => subject)))
      this.#tell(`${name} doesn't respond. It will learn of the new machines when it's back.`);
    return off;
  }

  /** Those of the machines with postponed steps that can catch up now. */
  async back(names: string[]): Promise<string[]> {
    if (names.length === 0) return [];
    if (performance.now() < this.#askedAt + ASK_EVERY_MS) return [];
    this.#askedAt = performance.now();
    return answering(this.#reach, names, BACK_WITHIN_MS);
  }

  /** Whether the machines still have postponed steps. If not, they leave the list. */
  async areBehind(runner: Runner, names: string[]): Promise<boolean> {
    await this.#postponed.forget(cell => names.includes(cell.subject) && isOver(runner, cell));
    return (await this.#postponed.of(names)).length > 0;
  }

  async caughtUp(names: string[]): Promise<void> {
    await this.#postponed.forget(({ subject }) => names.includes(subject));
    this.#tell(`${names.join(', ')} ${names.length > 1 ? 'have' : 'has'} caught up`);
  }
}
