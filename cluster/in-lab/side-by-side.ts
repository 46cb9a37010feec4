/** Two builds at once, which the reader sees one after the other. */
import type { Report } from '../../software/builder/cache.ts';

interface Watching {
  signal: AbortSignal;
  /** Gets the second one's progress, once the first is done. */
  report: Report;
  /** Called when the first is done. */
  between(): void;
}

/** The first failure stops the other one, and nothing is left running when the promise rejects. */
export async function sideBySide(
  first: (signal: AbortSignal) => Promise<unknown>,
  second: (signal: AbortSignal, report: Report) => Promise<unknown>,
  { signal, report, between }: Watching,
): Promise<void> {
  const failed = new AbortController();
  const both = AbortSignal.any([signal, failed.signal]);
  let isShown = false;
  const works = [
    first(both).then(() => {
      between();
      isShown = true;
    }),
    second(both, progress => isShown && report(progress)),
  ];
  await Promise.all(works.map(work => work.catch(error => failed.abort(error))));
  failed.signal.throwIfAborted();
}
