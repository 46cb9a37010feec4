/** The runs that a command has begun and that have not ended: at work on their host, or waiting for a person. */
import type { RunEvent, RunStarted } from '../../runner/events.ts';

export class LiveRuns {
  readonly #started = new Map<string, RunStarted>();
  readonly #onHost = new Set<string>();
  readonly #waiting = new Set<string>();

  event(event: RunEvent): void {
    if (event.type === 'run.started') this.#started.set(event.run, event);
    else if (event.type === 'run.shipped') this.#onHost.add(event.run);
    else if (event.type === 'run.exited') this.#onHost.delete(event.run);
    else if (event.type === 'run.hands' && event.state === 'waiting') this.#waiting.add(event.run);
    else if (event.type === 'run.hands') this.#waiting.delete(event.run);
    else if (event.type === 'run.finished') {
      for (const runs of [this.#started, this.#onHost, this.#waiting]) runs.delete(event.run);
    }
  }

  /** Under the supervisor of their host, which outlives us. */
  onHost(): RunStarted[] {
    return [...this.#onHost].flatMap(run => this.#started.get(run) ?? []);
  }

  waiting(): RunStarted[] {
    return [...this.#waiting].flatMap(run => this.#started.get(run) ?? []);
  }
}
