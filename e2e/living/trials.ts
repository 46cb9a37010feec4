/** What the suites `restored` and `rolling` share: a cluster with a reader's data, and trials that build on each other. */
import { join } from 'node:path';
import type { BookLab, Ended } from '../book/book-lab.ts';
import { inTurn, oneTest } from '../book/book-run.ts';
import { holds } from '../book/trial.ts';
import type { Counts, SuiteContext } from '../harness/suite.ts';
import { differences, lookAt, putIn } from '../upgraded/mine.ts';

const LAST_LINES = 40;

export class Household {
  readonly lab: BookLab;
  readonly #output: string;
  #records = 0;
  #before: Record<string, string> = {};

  constructor(lab: BookLab, output: string) {
    this.lab = lab;
    this.#output = output;
  }

  /** One machine at the end of the chapter Storage, with something of the reader's in each place. */
  async begin(): Promise<void> {
    succeeded(await this.lab.begin());
    succeeded(await this.lab.upTo('one-machine/storage'));
    await putIn(this.lab);
    await this.remember();
  }

  async remember(): Promise<void> {
    this.#before = await lookAt(this.lab);
  }

  /** Rejects if the command fails. */
  async kfs(...words: string[]): Promise<string> {
    return succeeded(await this.lab.kfs(...words));
  }

  /** The same for a command that runs steps. Its record goes into the suite's directory. */
  steps(...words: string[]): Promise<string> {
    return this.kfs(...words, '--record', join(this.#output, `record-${++this.#records}.json`));
  }

  /** What has changed since the beginning, except for the things that must be new. */
  async changes(...renewed: string[]): Promise<string[]> {
    const [before, now] = [this.#before, await lookAt(this.lab)];
    const same = renewed.filter(what => before[what] === now[what]).map(what => `${what} is the old one`);
    this.#before = { ...before, ...Object.fromEntries(renewed.map(what => [what, now[what]!])) };
    return [...same, ...differences(this.#before, now)];
  }
}

function succeeded({ status, output }: Ended): string {
  if (status === 0) return output;
  throw new Error(`status ${status}:\n${output.split('\n').slice(-LAST_LINES).join('\n')}`);
}

/** Each resolves with what is wrong. */
export type Trials = Record<string, (household: Household) => Promise<string[]>>;

/** Up to the first one that fails. */
export function tryInOrder(trials: Trials, lab: BookLab, { signal, output }: SuiteContext): Promise<Counts> {
  const household = new Household(lab, output);
  return inTurn(
    Object.entries(trials).map(
      ([title, trial]) =>
        async () =>
          oneTest(await holds(title, signal, () => trial(household))),
    ),
  );
}

/** A complaint for each pattern that the text lacks. */
export const lacking = (text: string, ...patterns: RegExp[]): string[] =>
  patterns.filter(pattern => !pattern.test(text)).map(pattern => `${pattern} isn't in:\n${text}`);
