/**
 * What all pages see at once: the runner's events, the cells that changed by them, the series and the shells.
 * One subscription to the runner, many pages.
 */
import type { Cell, RunEvent } from '../events.ts';
import type { Plan } from '../plan.ts';
import {
  type BookState,
  type CellView,
  type ServerMessage,
  type SiteInfo,
  VERSION,
} from '../protocol/messages.ts';
import { keyOf } from '../run/cells/subjects.ts';
import { chosenRoute } from '../run/chosen-route.ts';
import type { Runner } from '../run/runner.ts';
import type { StatePaths } from '../state.ts';
import { bookInfo, planInfo } from './book-info.ts';
import { cellView } from './cell-view.ts';
import type { FurtherServices } from './further.ts';
import { Refusals } from './refusals.ts';
import { RunSource } from './run-source.ts';
import { Runs } from './runs.ts';
import { Series } from './series.ts';
import { Shells } from './shells.ts';
import { Waits } from './waits.ts';

/** After a change, how long others are gathered before all cells are compared, in milliseconds. */
const GATHER = 50;

/** A page, as the hub knows it. */
export interface Page {
  send(message: ServerMessage): void;
}

export class Hub<P extends Plan = Plan> {
  readonly runner: Runner<P>;
  readonly server: string;
  readonly paths: StatePaths;
  readonly pages = new Set<Page>();
  readonly series: Series;
  readonly shells: Shells;
  readonly further: FurtherServices | undefined;
  readonly runs: Runs;
  readonly refusals = new Refusals(() => this.#compareSoon());
  planProblem: string | undefined;
  #site: SiteInfo | null = null;
  #waits: Waits;
  #sources = new Map<string, RunSource>();
  #known = new Map<string, string>();
  #timer: NodeJS.Timeout | undefined;
  #closed = false;
  #unsubscribe: () => void;

  constructor(runner: Runner<P>, server: string, paths: StatePaths, further?: FurtherServices) {
    this.paths = paths;
    this.runner = runner;
    this.server = server;
    this.series = new Series(runner, series => this.broadcast({ type: 'series', series }));
    this.shells = new Shells(runner, shells => this.broadcast({ type: 'shells', shells }));
    this.further = further;
    further?.subscribe(message => this.broadcast(message as ServerMessage));
    this.runs = new Runs(paths);
    this.#waits = new Waits(runner, () => this.#compareSoon());
    this.#compare();
    this.#unsubscribe = runner.subscribe((event, cell) => this.#on(event, cell));
  }

  broadcast(message: ServerMessage): void {
    for (const page of this.pages) page.send(message);
  }

  welcome(): ServerMessage {
    // Otherwise, a cell that changes back before the next comparison would stay as the new page has first seen it.
    this.#compare();
    return {
      ...this.further?.state(),
      ...this.#everything(),
      ...{ type: 'welcome', version: VERSION, server: this.server },
      ...{ series: this.series.shown(), shells: this.shells.list(), site: this.#site },
    };
  }

  /** Book or plan are new: the pages get all that hangs on them. */
  announceBook(): void {
    this.refusals.clear();
    const everything = this.#everything();
    this.#known = new Map(everything.cells.map(cell => [keyOf(cell), JSON.stringify(cell)]));
    this.broadcast({ type: 'book', ...everything });
  }

  /** A page that loads after `ready` has the new text already. */
  announceSite(site: SiteInfo): void {
    this.#site = site.state === 'ready' ? null : site;
    this.broadcast({ type: 'site', site });
  }

  /** One source a run, shared by the pages that look at it. */
  sourceOf(run: string): RunSource {
    let source = this.#sources.get(run);
    if (!source || source.readers.size === 0) {
      source = new RunSource(this.runner, run);
      this.#sources.set(run, source);
    }
    return source;
  }

  close(): void {
    this.#unsubscribe();
    this.#waits.close();
    clearTimeout(this.#timer);
    this.#closed = true;
    this.series.stopAll();
    this.shells.close();
  }

  #everything(): Omit<BookState, 'cells'> & { cells: CellView[] } {
    const { runner } = this;
    return {
      book: bookInfo(runner.manifest()),
      plan: planInfo(runner.plan(), runner.manifest()),
      planProblem: this.planProblem ?? null,
      route: chosenRoute(runner.manifest(), this.paths)?.name ?? null,
      cells: this.#views(runner.cells()),
    };
  }

  #views(cells: Cell[]): CellView[] {
    const runs = this.runs.byCell();
    return cells.map(cell =>
      cellView(cell, runs.get(keyOf(cell)) ?? [], this.#waits.of(cell.run), this.refusals.of(cell)),
    );
  }

  #on(event: RunEvent, changed: Cell | undefined): void {
    if ('run' in event) this.#kick(event.run, event.type === 'run.finished');
    if (event.type === 'run.output') {
      this.#waits.printed(event.run, event.bytes);
      return;
    }
    this.refusals.hear(event, changed);
    const [cell] = this.#views(changed ? [changed] : []);
    this.broadcast({ type: 'event', event, ...(cell && { cell }) });
    if (cell) this.#known.set(keyOf(cell), JSON.stringify(cell));
    if (MOVES.has(event.type)) this.#compareSoon();
  }

  #kick(run: string, finished: boolean): void {
    const source = this.#sources.get(run);
    if (!source) return;
    for (const reader of source.readers) reader.kick();
    if (finished || source.readers.size === 0) this.#sources.delete(run);
  }

  #compareSoon(): void {
    if (!this.#closed) this.#timer ??= setTimeout(() => this.#compare(), GATHER);
  }

  /** An event can move other cells too: what stands on a step is stale with it. */
  #compare(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const cells = this.runner.cells();
    if (!this.#closed) this.#waits.watch(cells);
    const changed = this.#views(cells).filter(cell => this.#known.get(keyOf(cell)) !== JSON.stringify(cell));
    if (changed.length === 0) return;
    for (const cell of changed) this.#known.set(keyOf(cell), JSON.stringify(cell));
    this.broadcast({ type: 'cells', cells: changed });
  }
}

/** Events after which cells other than their own can differ, or a run is to be watched. */
const MOVES = new Set<RunEvent['type']>([
  'run.started',
  'run.shipped',
  'run.finished',
  'cell.accepted',
  'machine.seen',
]);
