/** What the long suites of this directory share: a cluster with a reader's data, and trials that build on each other. */

import { join } from 'node:path';
import { z } from 'zod';
import { readJson } from '../../base/json-file.ts';
import { replaceFile } from '../../base/replace-file.ts';
import { setInPlan } from '../../cluster/plan/edit.ts';
import { NONE, undecidedIn } from '../../cluster/plan/safeguards.ts';
import { BookLab, type Ended, succeeded } from '../book/book-lab.ts';
import { inLab } from '../book/in-lab.ts';
import { addMachines, joinWithRunner } from '../book/power-on.ts';
import { soon, type TrialsOf } from '../book/trial.ts';
import { failure, type Suite, type SuiteContext } from '../harness/suite.ts';
import { differences, lookAt, putIn } from '../upgraded/mine.ts';

/** Longer than a kubelet's longest pause before it starts a container again. */
export const PATIENCE_MS = 8 * 60_000;

const progressSchema = z.object({ passed: z.array(z.string()), before: z.record(z.string(), z.string()) });

export class TestCluster extends BookLab {
  #records = 0;
  #before: Record<string, string> = {};

  /** One machine at the end of the chapter Storage. */
  async begin(): Promise<void> {
    await this.upTo('one-machine/storage');
    await this.fill();
  }

  /** Puts something of the reader's in each place, and remembers it. */
  async fill(): Promise<void> {
    await putIn(this);
    this.#before = await lookAt(this);
  }

  /** A command that runs steps. Its record goes into the suite's directory. */
  async steps(...words: string[]): Promise<string> {
    return succeeded(await this.attemptSteps(...words));
  }

  attemptSteps(...words: string[]): Promise<Ended> {
    return this.attempt([...words, '--record', join(this.context.output, `record-${++this.#records}.json`)]);
  }

  /** Blank machines are added to the plan and the lab, and join. */
  async grow(...machines: string[]): Promise<void> {
    const before = this.plan.machines.length;
    await addMachines(this, machines);
    const names = this.plan.machines.slice(before).map(({ name }) => name);
    await joinWithRunner(this, names);
  }

  /** Up to the first one that fails. With `--continue`, without those that have passed in this lab. */
  async tryAll(trials: TrialsOf<this>): Promise<void> {
    const file = join(this.state, 'trials.json');
    const earlier = readJson(file, progressSchema, 'run the suite without --continue');
    if (this.context.continue && !earlier) this.add(failure(`no suite has left its lab in ${this.state}`));
    const passed = earlier?.passed ?? [];
    this.#before = earlier?.before ?? {};
    try {
      await this.inOrder(trials, passed);
    } finally {
      replaceFile(file, JSON.stringify({ passed, before: this.#before }));
    }
  }

  /** What is wrong, once this command succeeds and nothing has changed, or the time is over. */
  whenWell(...words: string[]): Promise<string[]> {
    // Otherwise, the suite's own volumes would make the cluster unhealthy.
    if (undecidedIn(this.plan).includes('backup')) setInPlan(this.paths.plan, ['backup'], NONE);
    const look = () =>
      this.kfs(...words)
        .then(() => this.changes())
        .catch((error: Error) => [error.message]);
    return soon(look, { timeout: PATIENCE_MS, pause: 15_000, signal: this.signal });
  }

  /** What has changed since the beginning, except for the things that must be new. */
  async changes(...renewed: string[]): Promise<string[]> {
    const [before, now] = [this.#before, await lookAt(this)];
    const same = renewed.filter(what => before[what] === now[what]).map(what => `${what} is the old one`);
    this.#before = { ...before, ...Object.fromEntries(renewed.map(what => [what, now[what]!])) };
    return [...same, ...differences(this.#before, now)];
  }
}

export type Trials = TrialsOf<TestCluster>;

export const tryInOrder = (name: string, trials: (context: SuiteContext) => Trials): Suite['run'] =>
  inLab(
    name,
    async lab => {
      const cluster = new TestCluster(lab.state, lab.context);
      lab.add(await cluster.count(() => cluster.tryAll(trials(lab.context))));
    },
    { continues: true },
  );

/** For `node FILE STATE PROOF…`, in a lab that is there already. */
export async function proveByHand(proofs: TrialsOf<BookLab>): Promise<void> {
  const [, file, state, ...names] = process.argv;
  if (!state || names.length === 0 || !names.every(name => name in proofs))
    throw new Error(`usage: ${file} STATE PROOF…, out of: ${Object.keys(proofs).join(' ')}`);
  const lab = new BookLab(state, { output: state, signal: new AbortController().signal });
  console.log(`what is run prints to ${lab.log}`);
  const { failed } = await lab.count(async () => {
    for (const name of names) await lab.holds(name, proofs[name]!);
  });
  process.exitCode = Number(failed > 0);
}
