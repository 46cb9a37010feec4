/** Where the reader is in the whole book, from what this page knows. */
import { type NextStep, type Standing, standingOf } from '../../runner/progress.ts';
import { store } from './store.ts';

export const standing = (): Standing | undefined =>
  store.book &&
  standingOf(
    store.book,
    id => store.cellsOf(id),
    store.plan,
    store.book.routes.find(({ name }) => name === store.route),
  );

/** A page that the reader hasn't begun is read from its top. */
export const hrefOf = ({ page, step, opensPage }: NextStep): string =>
  `/${page}/${opensPage ? '' : `#step-${step}`}`;

export const hasBegun = ({ progress }: Standing): boolean =>
  progress.done + progress.failed + progress.running + progress.worn > 0;
