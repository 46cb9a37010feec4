/** A reader's way through the book's pages. Pure. */
import type { Route } from '../../../runner/book/manifest.ts';

export interface WayPage {
  slug: string;
  title: string;
  chapter: string;
  /** Its chapter's. */
  number: string;
}

export interface Ways {
  /** In the book's order. */
  pages: WayPage[];
  routes: Pick<Route, 'name' | 'title' | 'pages' | 'ending'>[];
  /** The page that offers the routes. */
  chooser: string;
}

export type Stop = WayPage & { path: string; isEnding?: boolean };

/** `more`: pages on which the reader's plan adds work to the route. */
export function stopsOf(all: WayPage[], route: Ways['routes'][number], more: string[] = []): Stop[] {
  const { ending, pages } = route;
  const closing = ending ? pages.slice(pages.indexOf(ending.page)) : [];
  const wanted = new Set([...pages, ...more].filter(slug => !closing.includes(slug)));
  return [
    ...all.filter(({ slug }) => wanted.has(slug)),
    ...closing.flatMap(slug => all.filter(page => page.slug === slug)),
  ].map(page =>
    page.slug === ending?.page
      ? { ...page, title: ending.title, path: `${page.slug}/#${ending.anchor}`, isEnding: true }
      : { ...page, path: `${page.slug}/` },
  );
}

/** The route's pages around this one. Undefined for a page after the whole route, or outside the book. */
export function around(all: WayPage[], stops: Stop[], slug: string, isStop: boolean) {
  const at = stops.findIndex(stop => stop.slug === slug);
  if (isStop) return { prev: stops[at - 1], next: stops[at + 1] };
  const place = (of: string) => all.findIndex(page => page.slug === of);
  const next = place(slug) < 0 ? -1 : stops.findIndex(stop => place(stop.slug) > place(slug));
  return next < 0 ? undefined : { prev: stops[next - 1], next: stops[next] };
}

/** The first page without a tick, from the one that was read last. */
export function continuation(stops: Stop[], done: string[], last?: string): Stop | undefined {
  const from = stops.findIndex(({ slug }) => slug === last);
  return [...stops.slice(Math.max(0, from)), ...stops].find(({ slug }) => !done.includes(slug));
}
