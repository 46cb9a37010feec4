/** The progress of a chapter, or of one of its pages, beside its name in the contents. */
import { absenceWords, progressOf, progressWords } from '../../runner/progress.ts';
import { store } from './runner.ts';
import { onRoute } from './standing.ts';
import { cellsOf } from './state.ts';

const AROUND = 2 * Math.PI * 6;

export function Ring({ slug }: { slug: string }) {
  const state = store.value;
  const all = state.book?.steps.filter(({ page, chapter }) => slug === page || slug === chapter) ?? [];
  const { steps } = onRoute(state, all);
  if (steps.length === 0) return null;
  const progress = progressOf(steps, id => cellsOf(state, id));
  const part = progress.done / Math.max(1, progress.total);
  const look =
    (['running', 'failed', 'worn'] as const).find(each => progress[each] > 0) ??
    (part === 1 ? 'done' : 'some');
  const title = progress.total === 0 ? absenceWords(steps, state.plan !== null) : progressWords(progress);
  return (
    <kfs-ring
      data-chapter={slug}
      data-state={look}
      data-absent={progress.total === 0 || undefined}
      title={title}
    >
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <circle class="whole" cx="8" cy="8" r="6" />
        <circle class="done" cx="8" cy="8" r="6" style={{ strokeDasharray: `${part * AROUND} ${AROUND}` }} />
        <path class="check" d="M5.2 8.2l2 2 3.6-4" />
      </svg>
      <span class="sr-only"> ({title})</span>
    </kfs-ring>
  );
}
