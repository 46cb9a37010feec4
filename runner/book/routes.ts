/** `routes` in `book.yaml`: ways through the book that leave out what their goal doesn't need. */
import { parseDuration } from '../../base/duration.ts';
import { KfsError } from '../../base/errors.ts';
import { isForSeveral } from './conditions.ts';
import { leavesOut } from './left-out.ts';
import type { Manifest, Page, Route, Step } from './manifest.ts';
import { isNamed } from './named.ts';
import type { Settings } from './schema.ts';

type Contents = Pick<Manifest, 'parts' | 'chapters' | 'steps'>;

/** Sets up something that a plan can ask for. */
export const isFeature = (step: Step): boolean =>
  step.when !== undefined && step.kind !== 'show' && !step.asked && !leavesOut('route', step);

export const isRequired = (step: Step): boolean => step.kind !== 'show' && !leavesOut('route', step);

export function routeOf(written: NonNullable<Settings['routes']>[number], book: Contents): Route {
  const { name, title, about, lab, has, without, lessons, needs, to, ending, allow = '' } = written;
  const among = (names: string[]) => (step: Step) => names.length > 0 && isNamed(book, names)(step);
  const [isRead, isDropped] = [isNamed(book, has ?? []), among(without)];
  const end = book.steps.findLastIndex(among(to ? [to] : [])) + 1 || undefined;
  // Nobody reads along on a route that the lab runs by itself.
  const isLeftOut = (step: Step) =>
    has !== undefined &&
    (lessons.includes(step.page) ? step.drill : leavesOut('route', step) || (lab && step.kind === 'show'));
  // The plan decides what the cluster has, so a route that goes to the end has the work of the other chapters, too.
  const possible = book.steps
    .slice(0, end)
    .filter(step => isRead(step) || (end === undefined && isFeature(step)))
    .filter(step => step.id === to || !(isLeftOut(step) || isDropped(step)));
  const own = possible.filter(isRead);
  const hasWork = (slug: string) =>
    own.some(step => step.page === slug && isRequired(step) && !isForSeveral(step));
  const all = book.chapters.flatMap(({ slug, part, number, steps, pages }) => {
    if (!has) return number === '' ? [] : pages;
    const isOn = steps.length === 0 || own.some(({ chapter }) => chapter === slug);
    const isWanted = (page: Page) =>
      hasWork(page.slug) ||
      has.includes(page.slug) ||
      lessons.includes(page.slug) ||
      (page.slug === slug && has.includes(part));
    return isOn ? pages.filter(page => isWanted(page) && !without.includes(page.slug)) : [];
  });
  const steps = possible.filter(
    step => !has || isRequired(step) || all.some(({ slug }) => slug === step.page),
  );
  const last = book.chapters.flatMap(chapter => chapter.pages).filter(({ slug }) => slug === ending?.page);
  // The exercises at the end of a route break the cluster, so they follow its ending.
  const isExercises = ({ slug }: Page) => steps.find(({ page }) => page === slug)?.exercise !== undefined;
  const rest = all.filter(page => !last.includes(page));
  const pages = rest.toSpliced(rest.findLastIndex(page => !isExercises(page)) + 1, 0, ...last);
  const allowMs = parseDuration(allow) ?? pages.reduce((sum, page) => sum + (page.allowMs ?? 0), 0);
  return {
    name,
    title,
    about,
    ...(lab && { lab }),
    steps: steps.map(({ id }) => id),
    pages: pages.map(({ slug }) => slug),
    allowMs,
    ...(needs && { needs }),
    ...(ending && { ending }),
  };
}

export function routeNamed({ routes = [] }: Pick<Manifest, 'routes'>, name: string): Route {
  const route = routes.find(one => one.name === name);
  if (route) return route;
  throw new KfsError('usage', `the book has no route ${name}`, {
    next: routes.length > 0 ? `name one of ${routes.map(one => one.name).join(', ')}` : 'name no route',
  });
}
