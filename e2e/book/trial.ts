/** Counts the tests of a slow suite, which ends at the first that fails. Trials are printed as Node's own tests are. */

import { setTimeout as sleep } from 'node:timers/promises';
import { duration } from '../../base/duration.ts';
import { type Patience, until as untilTrue } from '../../base/until.ts';
import { failure, NOTHING, type Outcome, PASSED, sumOf } from '../harness/suite.ts';

/** A trial rejects, or resolves with what is wrong. */
export type Verdict = Promise<string[] | undefined> | Promise<void>;

/** By title, in their order. */
export type TrialsOf<Subject> = Record<string, (subject: Subject) => Verdict>;

/** Ends a suite whose tally has this failure already. */
class Counted extends Error {}

/** For `catch`, after a test on which the following ones don't depend. */
export function goOn(error: unknown): void {
  if (!(error instanceof Counted)) throw error;
}

export class Tally {
  readonly signal: AbortSignal;
  #outcome: Outcome = NOTHING;

  constructor(signal: AbortSignal) {
    this.signal = signal;
  }

  /** Resolves with all that `work` has added. */
  async count(work: (tally: this) => Promise<unknown>): Promise<Outcome> {
    await work(this).catch(goOn);
    return this.#outcome;
  }

  /** Throws if something of it has failed. */
  add(outcome: Outcome): void {
    this.#outcome = sumOf(this.#outcome, outcome);
    if (outcome.failed > 0) throw new Counted(outcome.failures?.join('\n'));
  }

  /** One test. One that was interrupted isn't printed, and hasn't passed. */
  async holds(title: string, trial: (tally: this) => Verdict): Promise<void> {
    const begun = Date.now();
    const wrong = (await trial(this).catch((error: Error) => [error.message])) ?? [];
    if (this.signal.aborted) return this.add(failure(`${title}: didn't end`));
    console.log(`${wrong.length === 0 ? '✔' : '✘'} ${title}  ${duration(Date.now() - begun)}`);
    for (const line of wrong) console.log(line.trimEnd().replace(/^/gm, '    '));
    this.add(wrong.length === 0 ? PASSED : failure(title));
  }

  /** For trials that build on each other. It skips the titles in `passed`, and adds those that pass. */
  async inOrder(trials: TrialsOf<this>, passed: string[] = []): Promise<void> {
    for (const [title, trial] of Object.entries(trials)) {
      if (passed.includes(title)) continue;
      await this.holds(title, trial);
      passed.push(title);
    }
  }

  /** Also goes on after a failure. */
  async each(trials: TrialsOf<this>): Promise<void> {
    for (const [title, trial] of Object.entries(trials))
      if (!this.signal.aborted) await this.holds(title, trial).catch(goOn);
  }
}

/** A complaint for each pattern that the text lacks. */
export const lacking = (text: string, ...patterns: RegExp[]): string[] =>
  patterns.filter(pattern => !pattern.test(text)).map(pattern => `${pattern} isn't in:\n${text}`);

/** Looks again until nothing is wrong, or the time is over. Resolves with what is still wrong. */
export async function soon(look: () => Promise<string[]>, patience: Patience): Promise<string[]> {
  let wrong: string[] = [];
  await untilTrue(async () => {
    wrong = await look();
    return wrong.length === 0;
  }, patience);
  return wrong;
}

/** Tries again until the attempt resolves. */
export async function until<T>(
  attempt: () => Promise<T>,
  signal?: AbortSignal,
  { timeout = 20 * 60_000, pause = 3000 } = {},
): Promise<T> {
  for (const end = Date.now() + timeout; ; await sleep(pause, undefined, { signal })) {
    try {
      return await attempt();
    } catch (error) {
      if (Date.now() > end) throw error;
    }
  }
}
