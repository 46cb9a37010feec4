/** What the long suites of this directory share: a cluster with a reader's data, and trials that build on each other. */

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { execa } from 'execa';
import { setInPlan } from '../../cluster/plan/edit.ts';
import { loadPlan } from '../../cluster/plan/load.ts';
import { NONE, undecidedIn } from '../../cluster/plan/safeguards.ts';
import type { BookLab, Ended } from '../book/book-lab.ts';
import { untilFailure } from '../book/book-run.ts';
import { joinWithRunner } from '../book/power-on.ts';
import { holds } from '../book/trial.ts';
import type { Counts, SuiteContext } from '../harness/suite.ts';
import { differences, lookAt, putIn } from '../upgraded/mine.ts';

const LAST_LINES = 40;

/** Longer than a kubelet's longest pause before it starts a container again. */
export const PATIENCE_MS = 8 * 60_000;

export class TestCluster {
  readonly lab: BookLab;
  readonly signal: AbortSignal;
  readonly #output: string;
  #records = 0;
  #before: Record<string, string> = {};

  constructor(lab: BookLab, { signal, output }: Pick<SuiteContext, 'signal' | 'output'>) {
    this.lab = lab;
    this.signal = signal;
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
  async steps(...words: string[]): Promise<string> {
    return succeeded(await this.attempt(...words));
  }

  /** The same for one that may fail. */
  attempt(...words: string[]): Promise<Ended> {
    return this.lab.kfs(...words, '--record', join(this.#output, `record-${++this.#records}.json`));
  }

  /** Blank machines are added to the plan and the lab, and join. Rejects if they don't. */
  async grow(...machines: string[]): Promise<void> {
    const before = loadPlan(this.lab.paths.plan).machines.length;
    await this.kfs('plan', 'add', ...machines);
    await this.kfs('lab', 'up', '--closed', '--no-power');
    const names = loadPlan(this.lab.paths.plan)
      .machines.slice(before)
      .map(({ name }) => name);
    const { failed } = await joinWithRunner(this.lab.state, names, this.signal);
    if (failed > 0) throw new Error("the new machines haven't joined");
  }

  /** What a program prints that the book has installed on the workstation. */
  async program(name: string, ...words: string[]): Promise<string> {
    return (await promisify(execFile)(join(this.lab.paths.bin, name), words)).stdout;
  }

  /** What a script prints in the reader's shell. There, `fails COMMAND` requires the command to fail. */
  async shell(script: string): Promise<string> {
    const text = `exec 2>&1; . "$0"; fails() { ! "$@"; }\n${script}`;
    const { exitCode = 1, stdout } = await execa('bash', ['-ec', text, this.lab.paths.env], {
      stdin: 'ignore',
      stdout: ['pipe', { file: this.lab.log, append: true }],
      cancelSignal: this.signal,
      reject: false,
    });
    return succeeded({ status: exitCode, output: stdout });
  }

  /** What is wrong, once this command succeeds and nothing has changed, or the time is over. */
  async whenWell(...words: string[]): Promise<string[]> {
    // Otherwise, the suite's own volumes would make the cluster unhealthy.
    const { plan } = this.lab.paths;
    if (undecidedIn(loadPlan(plan)).includes('backup')) setInPlan(plan, ['backup'], NONE);
    for (const end = Date.now() + PATIENCE_MS; ; await sleep(15_000)) {
      const wrong = await this.kfs(...words)
        .then(() => this.changes())
        .catch((error: Error) => [error.message]);
      if (wrong.length === 0 || Date.now() > end) return wrong;
    }
  }

  /** What has changed since the beginning, except for the things that must be new. */
  async changes(...renewed: string[]): Promise<string[]> {
    const [before, now] = [this.#before, await lookAt(this.lab)];
    const same = renewed.filter(what => before[what] === now[what]).map(what => `${what} is the old one`);
    this.#before = { ...before, ...Object.fromEntries(renewed.map(what => [what, now[what]!])) };
    return [...same, ...differences(this.#before, now)];
  }
}

export function succeeded({ status, output }: Ended): string {
  if (status === 0) return output;
  throw new Error(`status ${status}:\n${output.split('\n').slice(-LAST_LINES).join('\n')}`);
}

/** Each resolves with what is wrong. */
export type Trials = Record<string, (cluster: TestCluster) => Promise<string[]>>;

/** Up to the first one that fails. */
export function tryInOrder(trials: Trials, lab: BookLab, context: SuiteContext): Promise<Counts> {
  const cluster = new TestCluster(lab, context);
  return untilFailure(
    Object.entries(trials).map(
      ([title, trial]) =>
        () =>
          holds(title, context.signal, () => trial(cluster)),
    ),
  );
}

/** A complaint for each pattern that the text lacks. */
export const lacking = (text: string, ...patterns: RegExp[]): string[] =>
  patterns.filter(pattern => !pattern.test(text)).map(pattern => `${pattern} isn't in:\n${text}`);
