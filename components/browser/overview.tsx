/** The top of Progress: where to continue, what needs attention, and each chapter with its state and time left. */
import {
  type ChapterStanding,
  endWords,
  exerciseWords,
  type Standing,
  timeWords,
} from '../../runner/progress.ts';
import type { CellView } from '../../runner/protocol/messages.ts';
import { Ring } from './ring.tsx';
import { ask, store } from './runner.ts';
import { Going, Problems, runSeries, StopSeries } from './series.tsx';
import { isActive, seriesWords } from './series-view.ts';
import { endOf, hasBegun, hrefOf, standing, standingSentence } from './standing.ts';
import { allCells, canRunSeries, stepHref } from './state.ts';
import { Button, withCode } from './ui.tsx';
import { STATUS_WORDS, WHERE_MACHINES_ARE_NAMED } from './words.ts';

export default function Overview() {
  const state = store.value;
  const { book, plan, series, shown } = state;
  const now = standing(state);
  if (!book || !now) return null;
  const cells = allCells(state);
  const drifted = cells.filter(({ status }) => status === 'drifted');
  const next = now.next
    ? { href: hrefOf(now.next), title: `${hasBegun(now) ? 'Continue' : 'Begin'}: ${now.next.title}` }
    : endOf(now);
  const parts = book.parts.map(part => ({
    ...part,
    rows: now.chapters.filter(({ slug }) => part.chapters.includes(slug)),
  }));
  return (
    <>
      <p class="kfs-overview-whole">{`${now.route ? `${now.route.title}: ` : ''}${standingSentence(state, now)}.`}</p>
      <p class="kfs-count">{nextWords(now, plan !== null)}</p>
      <p class="kfs-meta">{plan?.lab && exerciseWords(cells)}</p>
      <div class="kfs-buttons" tabindex={-1}>
        {(now.next || plan) && (
          <a class="kfs-button primary" href={next.href}>
            {next.title}
          </a>
        )}
        {now.route && (
          <a class="kfs-button" href="/">
            Choose another route
          </a>
        )}
        {!isActive(series) && (
          <Button
            title="Runs the checks of all finished steps. Checks change nothing."
            disabled={!canRunSeries(state) || !hasBegun(now)}
            act={() => ask({ type: 'series.check', book: shown })}
          >
            Check everything again
          </Button>
        )}
        <StopSeries />
      </div>
      <p class="kfs-count" role="status">
        {series && seriesWords(series)}
      </p>
      <Going />
      <Problems except={drifted} />
      <ul class="kfs-rows" aria-label="Steps that have drifted" tabindex={-1} hidden={drifted.length === 0}>
        {drifted.map(cell => (
          <Drifted key={cell.step + cell.subject} {...cell} />
        ))}
      </ul>
      <table class="kfs-chapters" aria-label="Chapters">
        <thead>
          <tr>
            {['Chapter', 'Steps', 'Time left'].map(name => (
              <th scope="col">{name}</th>
            ))}
          </tr>
        </thead>
        {parts
          .filter(({ rows }) => rows.length > 0)
          .map(({ title, rows }) => (
            <tbody>
              <tr>
                <th scope="rowgroup" colspan={3}>
                  {title}
                </th>
              </tr>
              {rows.map(chapter => row(chapter, chapter.slug === now.next?.chapter))}
            </tbody>
          ))}
      </table>
    </>
  );
}

const Drifted = ({ step, subject, reason }: CellView) => (
  <li class="kfs-row" data-status="drifted">
    <a href={stepHref(store.value, step)}>{`${step} on ${subject}`}</a>
    <span class="kfs-state">drifted</span>
    <span class="kfs-reason long">{withCode(reason)}</span>
    <span class="kfs-actions">
      <Button
        disabled={!canRunSeries(store.value) || isActive(store.value.series)}
        act={() => runSeries({ what: [step], subjects: [subject] })}
      >
        Run again<span class="sr-only">{` ${step} on ${subject}`}</span>
      </Button>
    </span>
  </li>
);

const row = ({ slug, number, title, state, words, leftMs }: ChapterStanding, isNext: boolean) => (
  <tr key={slug} data-state={state} aria-current={isNext ? 'step' : undefined}>
    <th scope="row">
      <span>
        <span class="kfs-view" aria-hidden="true">
          <Ring slug={slug} />
        </span>
        {number && <span class="number">{number} </span>}
        <a href={`/${slug}/`}>{title}</a>
      </span>
    </th>
    <td>
      <a href={`#steps=${slug}`} title="Show the steps of this chapter">
        {words}
      </a>
    </td>
    <td>{state === 'done' ? 'done' : timeWords(leftMs)}</td>
  </tr>
);

function nextWords(now: Standing, hasPlan: boolean): string {
  const { next } = now;
  const unplanned = hasPlan ? '' : ' Steps for machines count as soon as you have a plan.';
  if (!next) return `${endWords(now)}${unplanned}`;
  if (next.lacks)
    return `The route needs ${next.lacks} in your plan. To do without, write “${next.lacks}: none”.`;
  if (!next.cell) return `The next step, ${next.step}, runs on machines. ${WHERE_MACHINES_ARE_NAMED}`;
  const { subject, status } = next.cell;
  const state = status === 'todo' ? '' : ` (${STATUS_WORDS[status]})`;
  return `The next step is ${next.step} on ${subject}${state}.${unplanned}`;
}
