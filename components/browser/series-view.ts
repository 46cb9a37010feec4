/** What the chapter's bar and Progress say about a series, and about steps that wait for the reader. Pure. */
import type { SeriesInfo } from '../../runner/protocol/messages.ts';
import { allCells, type State, stepHref } from './state.ts';
import { isGoing, lookOf, needsReader } from './step-view.ts';

export const isActive = (series: SeriesInfo | null): boolean =>
  series?.state === 'running' || series?.state === 'stopping';

export function seriesWords({ state, title, total, passed, problems }: SeriesInfo): string {
  if (state === 'running') return `Running ${title}: ${passed + problems.length} of ${total}`;
  if (state === 'stopping') return `Stopping ${title} after this step`;
  const count = (...outcomes: string[]) =>
    problems.filter(({ outcome }) => outcomes.includes(outcome)).length;
  const [stopped, failed] = [count('stopped'), problems.length - count('stopped', 'refused')];
  const left = total - passed - failed - stopped;
  const tally = [
    `${passed} passed`,
    failed && `${failed} failed`,
    stopped && `${stopped} stopped`,
    left && `${left} didn’t run`,
  ];
  const verb = state === 'stopped' || stopped > 0 ? 'Stopped' : passed + failed > 0 ? 'Ran' : 'Couldn’t run';
  return `${verb} ${title}: ${tally.filter(Boolean).join(', ')}.`;
}

/** The steps that run anywhere in the book, first those that wait for the reader. */
export const goingSteps = (state: State) =>
  allCells(state)
    .filter(isGoing)
    .map(cell => ({ cell, ...lookOf(cell), isCalling: needsReader(cell), href: stepHref(state, cell.step) }))
    .sort((a, b) => Number(b.isCalling) - Number(a.isCalling));
