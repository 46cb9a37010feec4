/** Machines that are off while others join. Nobody waits for them, and their steps run when they're back. */
import { join } from 'node:path';
import { folderOf } from '../../install/folder.ts';
import { inRounds } from '../../run/rounds.ts';
import type { Runner } from '../../run/runner.ts';
import type { CellRef } from '../../run/subjects.ts';
import type { StatePaths } from '../../state.ts';
import { answering, type Reach } from './answering.ts';
import { Postponed } from './postponed.ts';
import { Retries } from './retries.ts';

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
export const forgetCaughtUp = (runner: Runner, { root }: StatePaths): Promise<void> =>
  new Postponed(folderOf(join(root, 'os'))).forget(
    cell => runner.cell(cell.step, cell.subject) !== undefined && isOver(runner, cell),
  );

export class Absent {
  readonly #postponed: Postponed;
  readonly #reach: Reach;
  readonly #tell: (line: string) => void;
  readonly #retries = new Retries();
  #askedAt = Number.NEGATIVE_INFINITY;

  constructor(postponed: Postponed, reach: Reach, tell: (line: string) => void) {
    this.#postponed = postponed;
    this.#reach = reach;
    this.#tell = tell;
  }

  /** Notes what the machines that are off will miss of these cells, and resolves with their names. */
  async excuse(others: string[], cells: CellRef[]): Promise<string[]> {
    const on = await answering(this.#reach, others, OFF_AFTER_MS);
    const off = others.filter(name => !on.includes(name));
    const missed = cells.filter(({ subject }) => off.includes(subject));
    await this.#postponed.add(missed);
    for (const name of new Set(missed.map(({ subject }) => subject)))
      this.#tell(`${name} doesn't answer. It will learn of the new machines when it's back.`);
    return off;
  }

  /** Those of the machines with postponed steps that can catch up now. */
  async back(names: string[]): Promise<string[]> {
    if (names.length === 0 || this.#retries.mustWait) return [];
    if (performance.now() < this.#askedAt + ASK_EVERY_MS) return [];
    this.#askedAt = performance.now();
    return answering(this.#reach, names, BACK_WITHIN_MS);
  }

  async catchUp(runner: Runner, names: string[], run: (cells: CellRef[]) => Promise<boolean>): Promise<void> {
    const missed = await this.#postponed.of(names);
    const left = () => missed.filter(cell => !isOver(runner, cell));
    const wasBehind = left().length > 0;
    if (await inRounds(left, run)) {
      await this.#postponed.forget(({ subject }) => names.includes(subject));
      if (wasBehind) this.#tell(`${names.join(', ')} ${names.length > 1 ? 'have' : 'has'} caught up`);
    } else this.#tell(`${names.join(', ')} couldn't catch up yet. ${this.#retries.failed(names.join())}`);
  }
}
