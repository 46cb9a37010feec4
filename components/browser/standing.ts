/** Where the reader is in the whole book, from what this page knows. */
import { type NextStep, type Standing, standingOf, standingWords } from '../../runner/progress.ts';
import type { StepInfo } from '../../runner/protocol/messages.ts';
import { cellsOf, type State } from './state.ts';

export const routeOf = ({ book, route }: State) => book?.routes.find(({ name }) => name === route);

export const standing = (state: State): Standing | null =>
  state.book && standingOf(state.book, id => cellsOf(state, id), state.plan, routeOf(state));

/** A page that the reader hasn't begun is read from its top. */
export const hrefOf = ({ page, step, opensPage }: NextStep): string =>
  `/${page}/${opensPage ? '' : `#step-${step}`}`;

const END = import.meta.env.KFS_CLUSTER
  ? { href: '/cluster/', title: 'See your cluster' }
  : { href: '/', title: 'Back to the book' };

/** Where the reader goes when no step is left. */
export const endOf = ({ route }: Standing): { href: string; title: string } =>
  route?.ending ? { href: `/${route.ending.page}/#${route.ending.anchor}`, title: route.ending.title } : END;

export const hasBegun = ({ progress }: Standing): boolean =>
  progress.done + progress.failed + progress.running + progress.worn > 0;

/** As in the terminal, but it says why the time may be less than the route's: that includes what the plan doesn't enable yet. */
export function standingSentence(state: State, now: Standing): string {
  const route = routeOf(state);
  const isPartial = state.book?.steps.some(
    ({ id, when }) => when && (route?.steps.includes(id) ?? true) && cellsOf(state, id).length === 0,
  );
  const rest = now.leftMs > 0 && isPartial ? ', without the steps that your plan doesn’t enable yet' : '';
  return `${standingWords(now)}${rest}`;
}

/** Those of these steps that are on the reader's route, and its name for a series. All of them if none is. */
export function onRoute(state: State, all: StepInfo[]): { steps: StepInfo[]; route?: string } {
  const route = routeOf(state);
  const steps = all.filter(({ id }) => route?.steps.includes(id));
  return steps.length > 0 ? { steps, route: route?.name } : { steps: all };
}
