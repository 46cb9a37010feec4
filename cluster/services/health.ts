/** The page Cluster's answers. All pages share one watch, which ends soon after the last of them has stopped asking. */

import { Refused } from '../../runner/server/refused.ts';
import type { StatePaths } from '../../runner/state.ts';
import { pressSwitch } from '../in-lab/switches.ts';
import { Timeline } from '../observe/health/timeline.ts';
import { ClusterWatch } from '../observe/health/watch.ts';
import type { ClusterRunner } from '../plan/for-runner.ts';
import type { LabSwitch, Replies } from './messages.ts';

/** Long enough for a reload of the page. */
const LINGER_MS = 10_000;

export class HealthService {
  readonly #runner: Pick<ClusterRunner, 'plan' | 'cells' | 'machine'>;
  readonly #paths: StatePaths;
  readonly #timeline = new Timeline();
  #watch: Promise<ClusterWatch> | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(runner: Pick<ClusterRunner, 'plan' | 'cells' | 'machine'>, paths: StatePaths) {
    this.#runner = runner;
    this.#paths = paths;
  }

  async look(): Promise<Replies['health']> {
    const runner = this.#runner;
    const plan = runner.plan();
    if (!plan) return null;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.close(), LINGER_MS);
    const cluster = {
      paths: this.#paths,
      plan: () => runner.plan() ?? plan,
      cells: () => runner.cells(),
      machine: (name: string) => runner.machine(name),
    };
    this.#watch ??= ClusterWatch.start(cluster, this.#timeline);
    try {
      return (await this.#watch).now();
    } catch (error) {
      this.close();
      throw error;
    }
  }

  async pod(namespace: string, name: string): Promise<Replies['pod']> {
    await this.look();
    if (!this.#watch) throw new Refused('subject-unknown', 'There is no plan.');
    return (await this.#watch).pod({ namespace, name }).catch((error: Error) => {
      throw new Refused('failed', `The pod can’t be read: ${error.message}`, 'It may have been deleted.');
    });
  }

  async press(machine: string, action: LabSwitch): Promise<null> {
    await pressSwitch(this.#paths, this.#runner.plan(), machine, action);
    return null;
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#watch?.then(
      watch => watch.stop(),
      () => {},
    );
    this.#watch = undefined;
  }
}
