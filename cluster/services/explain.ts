/** The page Machine's answer. Pages that ask for one machine at the same time share one look at it. */

import { Refused } from '../../runner/server/refused.ts';
import type { StatePaths } from '../../runner/state.ts';
import { explainMachine } from '../observe/explain/explain.ts';
import type { ClusterRunner } from '../plan/for-runner.ts';
import type { Replies } from './messages.ts';

export class ExplainService {
  readonly #runner: Pick<ClusterRunner, 'plan' | 'manifest'>;
  readonly #paths: StatePaths;
  readonly #looks = new Map<string, Promise<Replies['explain']>>();
  readonly #closing = new AbortController();

  constructor(runner: Pick<ClusterRunner, 'plan' | 'manifest'>, paths: StatePaths) {
    this.#runner = runner;
    this.#paths = paths;
  }

  look(machine: string): Promise<Replies['explain']> {
    const plan = this.#runner.plan();
    if (!plan?.machines.some(({ name }) => name === machine))
      throw new Refused('subject-unknown', `The plan has no machine ${machine}.`);
    const question = { machine, plan, paths: this.#paths, manifest: this.#runner.manifest() };
    const look =
      this.#looks.get(machine) ??
      explainMachine(question, this.#closing.signal)
        .then(({ explained }) => explained)
        .finally(() => this.#looks.delete(machine));
    this.#looks.set(machine, look);
    return look;
  }

  close(): void {
    this.#closing.abort();
  }
}
