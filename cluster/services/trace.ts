/** The reader's own trace on the page How Kubernetes works. All pages share one, which ends by itself. */

import { describe } from '../../runner/server/refused.ts';
import type { StatePaths } from '../../runner/state.ts';
import { merge } from '../observe/trace/merge.ts';
import { canTrace, TraceRun, USUAL_TIMEOUT_MS } from '../observe/trace/run.ts';
import type { ClusterRunner } from '../plan/for-runner.ts';
import type { LiveTrace } from './messages.ts';

export class TraceService {
  readonly #runner: Pick<ClusterRunner, 'plan' | 'machine'>;
  readonly #paths: StatePaths;
  #latest: { run: TraceRun; stop: AbortController; failure?: LiveTrace['failure'] } | undefined;
  #running: Promise<void> | undefined;

  constructor(runner: Pick<ClusterRunner, 'plan' | 'machine'>, paths: StatePaths) {
    this.#runner = runner;
    this.#paths = paths;
  }

  answer(action: 'look' | 'start' | 'stop'): LiveTrace {
    const hasCluster = Boolean(this.#runner.plan()) && canTrace(this.#paths);
    if (action === 'start' && hasCluster && !this.#running) this.#start();
    if (action === 'stop') this.#latest?.stop.abort();
    const { run, failure } = this.#latest ?? {};
    return {
      hasCluster,
      isRunning: this.#running !== undefined,
      ...(run && !failure && { trace: merge(run.evidence()) }),
      ...(failure && { failure }),
      ...(run?.leftover && { leftover: run.leftover }),
    };
  }

  /** Waits until the trace has cleaned up. */
  async close(): Promise<void> {
    this.#latest?.stop.abort();
    await this.#running;
  }

  #start(): void {
    const runner = this.#runner;
    const cluster = {
      paths: this.#paths,
      plan: runner.plan()!,
      machine: (name: string) => runner.machine(name),
    };
    const run = new TraceRun(cluster, { timeoutMs: USUAL_TIMEOUT_MS });
    const stop = new AbortController();
    this.#latest = { run, stop };
    this.#running = run
      .run(stop.signal)
      .catch(error => {
        const { message, next } = describe(error);
        const failed = { message: `The trace failed: ${message}`, ...(next && { next }) };
        this.#latest = {
          run,
          stop,
          failure: stop.signal.aborted ? { message: 'You stopped the trace.' } : failed,
        };
      })
      .finally(() => {
        this.#running = undefined;
      });
  }
}
