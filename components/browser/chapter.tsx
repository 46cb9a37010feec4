/** The progress of a page's steps above its text: a bar, and what can be run as a whole, the page or its chapter. */
import { progressOf, progressWords } from '../../runner/progress.ts';
import { Icon } from './icon.tsx';
import { store } from './runner.ts';
import { Going, Problems, runSeries, StopSeries, type Wanted } from './series.tsx';
import { isActive, seriesWords } from './series-view.ts';
import { onRoute } from './standing.ts';
import { canRunSeries, cellsOf } from './state.ts';
import { Button, useAnnounced } from './ui.tsx';

export function Chapter({ page }: { page: string }) {
  const state = store.value;
  const { book, series, plan } = state;
  const cells = (id: string) => cellsOf(state, id);
  const { steps, route } = onRoute(state, book?.steps.filter(step => step.page === page) ?? []);
  const last = steps.at(-1);
  const ofChapter = onRoute(state, book?.steps.filter(step => step.chapter === last?.chapter) ?? []);
  const chapter = ofChapter.steps;
  const [progress, whole] = [progressOf(steps, cells), progressOf(chapter, cells)];
  const isBusy = isActive(series);
  const result = series && !isBusy && series.pages.includes(page) ? seriesWords(series) : '';
  useAnnounced(book ? result : undefined, true);
  if (!last || progress.total === 0) return null;

  const isPart = chapter.some(step => step.page !== page);
  // A chapter's first page has the chapter's name, which means all its pages: so it is named with its last step.
  const wanted = { what: [page], route, ...(isPart && last.chapter === page && { to: last.id }) };
  const isStale = steps.some(({ id }) => cells(id).some(({ status }) => status === 'stale'));
  const isEnd = chapter.findLast(({ id, asked }) => !asked && cells(id).length > 0)?.page === page;
  // What only the workstation has done is not worth going back to.
  const isSaved =
    plan?.lab && isEnd && whole.done === whole.total && chapter.some(({ on }) => on !== 'workstation');
  const button = (label: string, what: Wanted, look = '') => (
    <Button key={label} look={look} disabled={!canRunSeries(state)} act={() => runSeries(what)}>
      {what === wanted && <Icon name="play" />}
      {label}
    </Button>
  );
  const values = {
    'aria-valuemax': progress.total,
    'aria-valuenow': progress.done,
    'aria-valuetext': progressWords(progress),
  };
  return (
    <>
      <div class="kfs-bar" role="progressbar" aria-label="Steps of this page" {...values}>
        {(['done', 'running', 'worn', 'failed'] as const).map(part => (
          <span class={part} style={{ width: `${(100 * progress[part]) / progress.total}%` }} />
        ))}
      </div>
      <div class="kfs-chapter-line" tabindex={-1} data-busy={isBusy}>
        <p class="kfs-chapter-words">{isBusy ? seriesWords(series!) : `${progressWords(progress)}.`}</p>
        <span class="kfs-actions">
          {!isBusy && progress.done < progress.total && button(isPart ? 'Run page' : 'Run chapter', wanted)}
          {!isBusy &&
            isPart &&
            whole.done < whole.total &&
            button('Run chapter', { what: [last.chapter], route: ofChapter.route }, 'quiet')}
          {!isBusy && isStale && button('Run what is stale', { ...wanted, stale: true })}
          <StopSeries />
        </span>
      </div>
      <Going />
      {result && [<p class="kfs-chapter-words">{result}</p>, <Problems />]}
      {isSaved && (
        <p class="kfs-chapter-words">
          If the terminal said that it saved this chapter, you can return here later: stop the runner and type{' '}
          <code>./kfs lab back {last.chapter}</code>.
        </p>
      )}
    </>
  );
}
