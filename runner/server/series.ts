/** "Run chapter", "run to here", "run what is stale": one at a time, seen by every page, ended by any. */
import type { Manifest } from '../book/manifest.ts';
import { isGood } from '../events.ts';
import type { SeriesInfo } from '../protocol/messages.ts';
import { keyOf } from '../run/cells/subjects.ts';
import type { Runner, Selection, SeriesOptions } from '../run/runner.ts';
import type { Round } from '../run/series/rounds.ts';
import { describe, Refused } from './refused.ts';

export class Series {
  /** What the next step waits for when one has ended. */
  between: () => Promise<void> = async () => {};
  #runner: Runner;
  #changed: (series: SeriesInfo) => void;
  #current: { info: SeriesInfo; abort: AbortController; ended: Promise<void> } | undefined;
  #last = 0;

  constructor(runner: Runner, changed: (series: SeriesInfo) => void) {
    this.#runner = runner;
    this.#changed = changed;
  }

  list(): SeriesInfo[] {
    return this.#current ? [this.#current.info] : [];
  }

  /** Runs a series of a command or a join as soon as no other one runs. */
  async queue(selection: Selection, title: string, options: SeriesOptions): Promise<Round> {
    while (this.#current) await this.#current.ended;
    return this.#run(selection, title, options);
  }

  /** Starts a series of the page, and returns its id. */
  start(selection: Selection, title: string, destroy: string[]): number {
    this.#assertIdle();
    const unconfirmed = this.#runner.destroying(selection).find(({ subject }) => !destroy.includes(subject));
    if (unconfirmed) {
      const { step, subject } = unconfirmed;
      throw new Refused(
        'confirmation-missing',
        `Step ${step} destroys something on ${subject}. Type ${subject} to confirm.`,
      );
    }
    // The pages learn of an error by the series' note.
    this.#run(selection, title, { by: 'page', mode: 'run', destroy }).catch(() => {});
    return this.#last;
  }

  /** Starts the checks of all finished steps for the page, and returns the id of their series. */
  check(): number {
    this.#assertIdle();
    const options = { by: 'page', mode: 'check', keepGoing: true } as const;
    this.#run({ what: [] }, 'the checks of the whole book', options).catch(() => {});
    return this.#last;
  }

  stop(id: number): void {
    if (this.#current?.info.id !== id) throw new Refused('run-unknown', 'These steps have already ended.');
    this.#current.info.state = 'stopping';
    this.#changed({ ...this.#current.info });
    this.#current.abort.abort();
  }

  /** The runner ends: nothing further is started; what runs goes on. */
  stopAll(): void {
    this.#current?.abort.abort();
  }

  #assertIdle(): void {
    if (this.#current)
      throw new Refused('busy', `“${this.#current.info.title}” is still running.`, 'Stop it first.');
  }

  async #run(selection: Selection, title: string, options: SeriesOptions): Promise<Round> {
    const mine = new Set(this.#runner.preview(selection, options).map(keyOf));
    const leftOut = options.mode === 'check' ? '' : this.#runner.leftOut(selection);
    const info: SeriesInfo = {
      id: ++this.#last,
      title,
      total: mine.size,
      done: 0,
      failed: 0,
      state: 'running',
    };
    const abort = new AbortController();
    const signal = AbortSignal.any([abort.signal, options.signal ?? abort.signal]);
    const ended = Promise.withResolvers<void>();
    this.#current = { info, abort, ended: ended.promise };
    this.#changed({ ...info });
    const unsubscribe = this.#runner.subscribe((event, cell) => {
      if (event.type !== 'run.finished' || !cell || !mine.delete(keyOf(cell))) return;
      info.done++;
      if (!isGood(event.outcome)) info.failed++;
      this.#changed({ ...info });
    });
    try {
      const results = await this.#runner.series(selection, {
        ...options,
        signal,
        ended: () => this.between(),
      });
      const bad = results.filter(({ outcome }) => !isGood(outcome));
      // A refusal changes no cell, so the page would otherwise show nothing of it.
      const refusal =
        bad[0]?.outcome === 'refused' && `${bad[0].step} didn't run on ${bad[0].subject}: ${bad[0].reason}.`;
      info.failed = bad.length;
      info.note = refusal || leftOut || undefined;
      return { results, stopped: signal.aborted };
    } catch (error) {
      info.failed++;
      info.note = describe(error).message;
      throw error;
    } finally {
      unsubscribe();
      info.state = 'ended';
      this.#current = undefined;
      this.#changed({ ...info });
      ended.resolve();
    }
  }
}

export function titleOf(manifest: Manifest, { what, to, route, stale }: Selection): string {
  const pages = manifest.chapters.flatMap(chapter => chapter.pages);
  const titles = pages.filter(({ slug }) => what.includes(slug)).map(({ title }) => title);
  const whole = manifest.routes?.find(({ name }) => name === route)?.title ?? 'the whole book';
  const where = titles.join(', ') || what.join(', ') || whole;
  if (to !== undefined) return `${where}, to ${to}`;
  return stale ? `what is stale in ${where}` : where;
}
