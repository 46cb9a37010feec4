/** Watches the book and the plan, and tells the runner and the pages when they change. */
import { existsSync, mkdirSync, watch } from 'node:fs';
import { basename, dirname } from 'node:path';
import { formatError } from '../../base/errors.ts';
import type { Manifest } from '../book/manifest.ts';
import type { Plan } from '../plan.ts';
import type { Hub } from './hub.ts';
import type { Site } from './static.ts';

export interface Watched {
  hub: Hub;
  /** Folder whose chapters are compiled. */
  content: string;
  planFile: string;
  compile(): Promise<Manifest>;
  /** null while there is none; throws for an invalid one. */
  loadPlan(): Plan | null;
  /** Builds the pages anew; resolves when they can be served. */
  rebuild(): Promise<Site>;
  setSite(site: Site): void;
}

/** Editors write in several moves: what comes within this many milliseconds is one change. */
const SETTLE = 150;

/** Returns the end of it. */
export function watchBookAndPlan(watched: Watched): () => void {
  const stop = new AbortController();
  const book = debounced(() => bookChanged(watched), stop.signal);
  const plan = debounced(() => planChanged(watched), stop.signal);
  mkdirSync(dirname(watched.planFile), { recursive: true, mode: 0o700 });
  const name = basename(watched.planFile);
  // A bare folder of chapters may hold the state directory, `.kfs`, which changes with every run.
  const onBook = (_event: string, file: string | null) => file?.startsWith('.') || book();
  const watchers = [
    ...(existsSync(watched.content)
      ? [watch(watched.content, { recursive: true, signal: stop.signal }, onBook)]
      : []),
    // The folder, not the file: a file that is replaced is another one.
    watch(dirname(watched.planFile), { signal: stop.signal }, (_event, file) => file === name && plan()),
  ];
  for (const watcher of watchers) watcher.on('error', () => {});
  return () => stop.abort();
}

/** Texts first, so that nothing old is run; the pages follow when they are built. */
async function bookChanged({ hub, compile, rebuild, setSite }: Watched): Promise<void> {
  let manifest: Manifest;
  try {
    manifest = await compile();
  } catch (error) {
    hub.announceSite({ state: 'broken', message: formatError(error) });
    return;
  }
  if (manifest.digest !== hub.runner.manifest().digest) {
    hub.runner.setManifest(manifest);
    hub.announceBook();
  }
  try {
    hub.announceSite({ state: 'building' });
    setSite(await rebuild());
    hub.announceSite({ state: 'ready' });
  } catch (error) {
    hub.announceSite({ state: 'failed', message: formatError(error) });
  }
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
function debounced(work: () => unknown, signal: AbortSignal): () => void {
  let timer: NodeJS.Timeout | undefined;
  let running: Promise<unknown> = Promise.resolve();
  signal.addEventListener('abort', () => clearTimeout(timer));
  return () => {
    clearTimeout(timer);
    timer = setTimeout(() => (running = running.then(() => signal.aborted || work())), SETTLE);
  };
}
