/** `routes` in `book.yaml`: ways through the book that leave out what their goal doesn't need. */
import { parseDuration } from '../../base/duration.ts';
import { KfsError } from '../../base/errors.ts';
import { leavesOut } from './left-out.ts';
import type { Manifest, Route, Step } from './manifest.ts';
import { isNamed } from './named.ts';
import type { Settings } from './schema.ts';

type Contents = Pick<Manifest, 'parts' | 'chapters' | 'steps'>;

/** Sets up something that a plan can ask for. */
export const isFeature = (step: Step): boolean =>
  step.when !== undefined && step.kind !== 'show' && !step.asked && !leavesOut('route', step);

export function routeOf(written: NonNullable<Settings['routes']>[number], book: Contents): Route {
  const { name, title, about, lab, has, without, lessons, needs, to, ending, allow = '' } = written;
  const end = book.steps.findIndex(({ id }) => id === to) + 1 || undefined;
  // Nobody reads along on a route that the lab runs by itself.
  const isLeftOut = (step: Step) =>
    has !== undefined &&
    (lessons.includes(step.page) ? step.drill : leavesOut('route', step) || (lab && step.kind === 'show'));
  const isRead = isNamed(book, has ?? []);
  // The plan decides what the cluster has, so a route that goes to the end has the work of the other chapters, too.
  const steps = book.steps
    .slice(0, end)
    .filter(step => isRead(step) || (end === undefined && isFeature(step)))
    .filter(step => step.id === to || !(isLeftOut(step) || without.includes(step.page)));
  const used = new Set(steps.map(({ page }) => page));
  const pages = book.chapters
    .filter(({ slug, part, number }) => (has ? has.includes(slug) || has.includes(part) : number !== ''))
    .flatMap(chapter => chapter.pages)
    .filter(page => used.has(page.slug) || page.steps.length === 0);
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
