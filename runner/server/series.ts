/** "Run chapter", "run to here", "run what is stale": one at a time, seen by every page, ended by any. */
import type { Manifest } from '../book/manifest.ts';
import { isGood, type RunEvent } from '../events.ts';
import type { SeriesInfo } from '../protocol/messages.ts';
import { type CellRef, keyOf } from '../run/cells/subjects.ts';
import type { Runner, RunResult, Selection, SeriesOptions } from '../run/runner.ts';
import type { Round } from '../run/series/rounds.ts';
import { describe, Refused } from './refused.ts';

interface Shown {
  info: Omit<SeriesInfo, 'state'>;
  by: string;
  signal: AbortSignal;
  /** Its cells that have no result yet. */
  open: Set<string>;
  /** By run. A cell can leave the plan while it runs. */
  running: Map<string, CellRef>;
  /** From then on, it starts nothing more. */
  endedAt?: number;
}

export class Series {
  /** What the next step waits for when one has ended. */
  between: () => Promise<void> = async () => {};
  #runner: Runner;
  #changed: (series: SeriesInfo | null) => void;
  #current: { info: Shown['info']; abort: AbortController; ended: Promise<void> } | undefined;
  #shown: Shown | undefined;
  #last = 0;

  constructor(runner: Runner, changed: (series: SeriesInfo | null) => void) {
    this.#runner = runner;
    this.#changed = changed;
    runner.subscribe(event => this.#hear(event));
  }

  /** The one that goes on, or else the last one, until something else runs. */
  shown(): SeriesInfo | null {
    if (!this.#shown) return null;
    const { info, signal, running, endedAt } = this.#shown;
    const isOver = endedAt !== undefined && running.size === 0;
    const states = signal.aborted ? (['stopping', 'stopped'] as const) : (['running', 'ended'] as const);
    return structuredClone({ ...info, state: states[isOver ? 1 : 0] });
  }

  /** The one that keeps others from starting. */
  list(): { title: string }[] {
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
    const cells = this.#runner.preview(selection, options);
    const ids = new Set(cells.map(({ step }) => step));
    const pages = new Set(
      this.#runner.manifest().steps.flatMap(({ id, page }) => (ids.has(id) ? [page] : [])),
    );
    const leftOut = options.mode === 'check' ? '' : this.#runner.leftOut(selection);
    const info = { id: ++this.#last, title, pages: [...pages], total: cells.length, passed: 0, problems: [] };
    const abort = new AbortController();
    const signal = AbortSignal.any([abort.signal, options.signal ?? abort.signal]);
    const ended = Promise.withResolvers<void>();
    const shown: Shown = {
      info,
      by: options.by,
      signal,
      open: new Set(cells.map(keyOf)),
      running: new Map(),
    };
    this.#current = { info, abort, ended: ended.promise };
    this.#shown = shown;
    const tell = () => this.#changed(this.shown());
    signal.addEventListener('abort', tell);
    tell();
    try {
      const results = await this.#runner.series(selection, {
        ...options,
        signal,
        ended: () => this.between(),
      });
      // A step that had nothing to do, or was refused at once, has no events.
      for (const result of results) {
        // A step may have changed the plan, and with it the cells.
        if (!cells.some(cell => keyOf(cell) === keyOf(result)) && shown.open.add(keyOf(result))) info.total++;
        count(shown, result);
      }
      const earlier = results.filter(({ fromJournal }) => fromJournal).length;
      const known = earlier > 0 && `${earlier} of them passed earlier, according to the journal.`;
      if (known || leftOut) shown.info.note = [known, leftOut].filter(Boolean).join(' ');
      return { results, stopped: signal.aborted };
    } catch (error) {
      shown.info.note = describe(error).message;
      throw error;
    } finally {
      signal.removeEventListener('abort', tell);
      // A command's signal also aborts when the command ends.
      shown.signal = signal.aborted ? signal : new AbortController().signal;
      shown.endedAt = Date.now();
      this.#current = undefined;
      tell();
      ended.resolve();
    }
  }

  #hear(event: RunEvent): void {
    const shown = this.#shown;
    if (!shown) return;
    const { endedAt = Number.POSITIVE_INFINITY, open, running } = shown;
    if (event.type === 'run.finished') {
      const cell = running.get(event.run);
      running.delete(event.run);
      if (cell) count(shown, { ...cell, ...event });
    } else if (event.type !== 'run.started' && event.type !== 'cell.accepted') return;
    else if (event.at > endedAt) this.#shown = running.size > 0 ? shown : undefined;
    else if (event.type === 'run.started' && event.by === shown.by && open.has(keyOf(event)))
      running.set(event.run, event);
    this.#changed(this.shown());
  }
}

function count({ info, open }: Shown, result: Omit<RunResult, 'durationMs'>): void {
  const { step, subject, outcome, reason } = result;
  if (!open.delete(keyOf(result))) return;
  if (isGood(outcome)) info.passed++;
  else info.problems.push({ step, subject, outcome, reason });
}

export function titleOf(manifest: Manifest, { what, from, to, route, stale }: Selection): string {
  if (from && to) return from === to ? from : `${from} to ${to}`;
  const pages = manifest.chapters.flatMap(chapter => chapter.pages);
  const titles = pages.filter(({ slug }) => what.includes(slug)).map(({ title }) => title);
  const whole = manifest.routes?.find(({ name }) => name === route)?.title ?? 'the whole book';
  const where = titles.join(', ') || what.join(', ') || whole;
  if (to !== undefined) return `${where}, to ${to}`;
  return stale ? `what is stale in ${where}` : where;
}
