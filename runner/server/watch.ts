/** Watches the book and the plan, and tells the runner and the pages when they change. */
import { type FSWatcher, mkdirSync, watch } from 'node:fs';
import { basename, dirname } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { formatError } from '../../base/errors.ts';
import { type ChapterMemory, readValidBook } from '../book/compile.ts';
import type { Plan } from '../plan.ts';
import type { Hub } from './hub.ts';
import type { LiveSite } from './live-site.ts';
import { authorsFolders, isIgnored, readSources, type SitePlaces, unlessGone } from './site-sources.ts';

export interface Watched extends SitePlaces {
  hub: Hub;
  site: LiveSite;
  planFile: string;
  /** null while there is none; throws for an invalid one. */
  loadPlan(): Plan | null;
}

/** Editors write in several moves: what comes within this many milliseconds is one change. An author is waiting. */
const SETTLE = { book: 50, plan: 150 };

/** Returns the end of it. */
export function watchBookAndPlan(watched: Watched): () => void {
  const stop = new AbortController();
  const plan = debounced(() => planChanged(watched), SETTLE.plan, stop.signal);
  mkdirSync(dirname(watched.planFile), { recursive: true, mode: 0o700 });
  const name = basename(watched.planFile);
  // The folder, not the file: a file that is replaced is another one.
  const onPlan = (_event: string, file: string | null) => file === name && plan();
  watch(dirname(watched.planFile), { signal: stop.signal }, onPlan).on('error', () => {});
  watchBook(watched, stop.signal);
  return () => stop.abort();
}

/** Watches each folder by itself, because Node's `recursive` loses a file that an editor saves by replacing it. */
function watchBook(watched: Watched, signal: AbortSignal): void {
  const { hub, site } = watched;
  const memory: ChapterMemory = new Map();
  let watchers: FSWatcher[] = [];
  /** Undefined after an error, so that saving again tries again. */
  let shown = site.digest;
  const onEvent = (_event: string, file: string | null) => isIgnored(file ?? '') || changed();
  const watchAll = (folders: string[]) => {
    const old = watchers;
    watchers = folders.flatMap(
      folder => unlessGone(() => watch(folder, onEvent).on('error', () => {})) ?? [],
    );
    for (const watcher of old) watcher.close();
  };
  signal.addEventListener('abort', () => watchAll([]));

  // Texts first, so that nothing old is run. The pages follow.
  async function look(): Promise<void> {
    let state: 'broken' | 'failed' = 'broken';
    try {
      watchAll(authorsFolders(watched));
      const sources = readSources(watched);
      if (sources.digest === shown) return;
      shown = undefined;
      const { manifest } = await readValidBook(watched.book, memory);
      if (!isDeepStrictEqual(manifest, hub.runner.manifest())) {
        hub.runner.setManifest(manifest);
        hub.announceBook();
      }
      state = 'failed';
      hub.announceSite({ state: 'building' });
      hub.announceSite({ state: 'ready', edited: await site.show(sources) });
      shown = sources.digest;
    } catch (error) {
      hub.announceSite({ state, message: formatError(error) });
    }
  }
  const changed = debounced(look, SETTLE.book, signal);
  watchAll(authorsFolders(watched));
  // For an edit during the start.
  changed();
}

/**
 * An invalid plan is told, and the last good one stays: nothing runs on half a plan. The pages also hear of a file that
 * means the same as before, because a problem may be gone, a comment be new, or a series have read the file first.
 */
export function planChanged({ hub, loadPlan }: Pick<Watched, 'hub' | 'loadPlan'>): void {
  try {
    const plan = loadPlan();
    hub.planProblem = undefined;
    if (JSON.stringify(plan) !== JSON.stringify(hub.runner.plan())) hub.runner.setPlan(plan);
  } catch (error) {
    hub.planProblem = formatError(error);
  }
  hub.announceBook();
}

/** One piece of work, some time after the last call, never twice at once. */
function debounced(work: () => unknown, ms: number, signal: AbortSignal): () => void {
  let timer: NodeJS.Timeout | undefined;
  let running: Promise<unknown> = Promise.resolve();
  signal.addEventListener('abort', () => clearTimeout(timer));
  return () => {
    clearTimeout(timer);
    timer = setTimeout(() => (running = running.then(() => signal.aborted || work())), ms);
  };
}
