/** How long each chapter took in a run: wall time, with its checks and the waiting in between. */
import type { Manifest } from '../book/manifest.ts';
import type { RunEvent } from '../events.ts';

export interface ChapterTime {
  chapter: string;
  /** From the first start of one of its steps to the last end, without the time of other chapters in between. */
  durationMs: number;
}

/** Collects the times while a run goes on; chapters come in the order in which they began. `now`: see `report.ts`. */
export function chapterTimes(
  manifest: Manifest,
  now: () => number,
): { event(event: RunEvent): void; end(): ChapterTime[] } {
  const chapterOf = new Map(manifest.steps.map(step => [step.id, step.chapter]));
  const titleOf = new Map(
    manifest.chapters.map(({ slug, number, title }) => [slug, `${number} ${title}`.trim()]),
  );
  const spans: { chapter: string; from: number; to: number }[] = [];
  const spanOfRun = new Map<string, { to: number }>();
  return {
    event(event) {
      if (event.type === 'run.started') {
        const chapter = chapterOf.get(event.step);
        if (chapter === undefined) return;
        if (spans.at(-1)?.chapter !== chapter) spans.push({ chapter, from: now(), to: now() });
        spanOfRun.set(event.run, spans.at(-1)!);
      } else if (event.type === 'run.finished') {
        const span = spanOfRun.get(event.run);
        if (span) span.to = now();
      }
    },
    end: () =>
      [...Map.groupBy(spans, ({ chapter }) => chapter)].map(([slug, its]) => ({
        chapter: titleOf.get(slug) ?? slug,
        durationMs: its.reduce((sum, { from, to }) => sum + to - from, 0),
      })),
  };
}
