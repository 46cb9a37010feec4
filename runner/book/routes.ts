/** `routes` in `book.yaml`: ways through the book that leave out what their goal doesn't need. */
import { parseDuration } from '../../base/duration.ts';
import { KfsError, type Place } from '../../base/errors.ts';
import type { Finding } from './finding.ts';
import type { Manifest, Route, Step } from './manifest.ts';
import { isNamed, namesIn } from './named.ts';

export interface WrittenRoute extends Pick<Route, 'name' | 'title' | 'about' | 'lab'> {
  /** Parts and chapters, without their drills and lessons. Absent for the whole book. */
  has?: string[];
  /** Pages whose lessons are on the route, too. */
  lessons?: string[];
  /** The last step. */
  to?: string;
  /** In place of the sum of the pages' times. */
  allow?: string;
}

export interface WrittenRoutes {
  routes: WrittenRoute[];
  place: Place;
}

type Contents = Pick<Manifest, 'parts' | 'chapters' | 'steps'>;

export const isExtra = ({ drill, lesson }: Step): boolean => Boolean(drill || lesson);

export function routeOf(written: WrittenRoute, book: Contents): Route {
  const { name, title, about, lab, has, lessons = [], to, allow = '' } = written;
  const end = book.steps.findIndex(({ id }) => id === to) + 1 || undefined;
  // Nobody reads along on a route that the lab runs by itself.
  const isLeftOut = (step: Step) =>
    has !== undefined &&
    (lessons.includes(step.page) ? step.drill : isExtra(step) || (lab && step.kind === 'show'));
  const steps = book.steps
    .slice(0, end)
    .filter(isNamed(book, has ?? []))
    .filter(step => step.id === to || !isLeftOut(step));
  const used = new Set(steps.map(({ page }) => page));
  const pages = book.chapters
    .filter(({ slug, part, number }) => (has ? has.includes(slug) || has.includes(part) : number !== ''))
    .flatMap(chapter => chapter.pages)
    .filter(page => used.has(page.slug) || page.steps.length === 0);
  const allowMs = parseDuration(allow) ?? pages.reduce((sum, page) => sum + (page.allowMs ?? 0), 0);
  return { name, title, about, ...(lab && { lab }), steps: steps.map(({ id }) => id), allowMs };
}

export function routeNamed({ routes = [] }: Pick<Manifest, 'routes'>, name: string): Route {
  const route = routes.find(one => one.name === name);
  if (route) return route;
  throw new KfsError('usage', `the book has no route ${name}`, {
    next: routes.length > 0 ? `name one of ${routes.map(one => one.name).join(', ')}` : 'name no route',
  });
}

export function routeFindings(written: WrittenRoutes | undefined, book: Contents): Finding[] {
  if (!written) return [];
  const known = namesIn(book);
  return written.routes.flatMap(({ name, has = [], lessons = [], to }) =>
    [...has, ...lessons, ...(to ? [to] : [])]
      .filter(named => !known.includes(named))
      .map(named => ({
        place: written.place,
        rule: 'outline',
        what: `the route \`${name}\` names \`${named}\`, which isn't in the book`,
        why: 'its readers would miss steps',
        mend: 'name a part, a chapter, a page, or a step',
      })),
  );
}
