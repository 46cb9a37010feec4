/**
 * Links to a place in a chapter go on working when its text moves: to another page of the chapter, or below a heading
 * with other words. The table is made of the pages as they are; `content/released.json` has the headings of published
 * editions, each with the step next to it, because steps keep their names; where none is near, with today's heading.
 */

import { join } from 'node:path';
import { z } from 'zod';
import { readJson } from '../../base/json-file.ts';
import type { CompiledBook } from '../../runner/book/compile.ts';
import { Slugger } from '../../runner/book/slug.ts';

/** By the slug of the first page: anchor → `one-machine/ceph-monitor/#start-it`, below the book's base. */
export type MovedAnchors = Record<string, Record<string, string>>;

/** By chapter, and by heading: the step that came after it, or `#` and the heading that says the same today. */
export type Released = Record<string, Record<string, string>>;

export function readReleased(folder: string): Released {
  const file = join(folder, 'content', 'released.json');
  const schema = z.record(z.string(), z.record(z.string(), z.string()));
  return readJson(file, schema, 'correct it, or restore it from Git') ?? {};
}

export function movedAnchors(
  { chapters: compiled, manifest }: Pick<CompiledBook, 'chapters' | 'manifest'>,
  released: Released = {},
): MovedAnchors {
  const anchorsOf = (slug: string): string[] => {
    const one = compiled.find(({ page }) => page.slug === slug);
    if (!one) return [];
    const { headings, ids } = one.parsed;
    return [...headings.map(({ anchor }) => anchor), ...ids, ...one.steps.map(({ id }) => `step-${id}`)];
  };
  const pageOf = new Map(compiled.flatMap(({ steps }) => steps.map(({ id, page }) => [id, page])));
  const moved: MovedAnchors = {};
  for (const { slug: chapter, pages } of manifest.chapters) {
    const here = new Set(anchorsOf(chapter));
    const headings = new Map(
      pages.toReversed().flatMap(({ slug }) => anchorsOf(slug).map(anchor => [`#${anchor}`, slug])),
    );
    const addressOf = (place: string): string | undefined => {
      const page = headings.get(place) ?? pageOf.get(place);
      return page && `${page}/${place.startsWith('#') ? place : `#step-${place}`}`;
    };
    const renamed = Object.entries(released[chapter] ?? {}).flatMap(([anchor, place]) => {
      const address = addressOf(place);
      return address ? [[anchor, address] as const] : [];
    });
    // A page's title was the heading of its first section.
    const others = pages
      .slice(1)
      .flatMap(({ slug, title }) => [
        [new Slugger().slug(title), `${slug}/`] as const,
        ...anchorsOf(slug).map(anchor => [anchor, `${slug}/#${anchor}`] as const),
      ]);
    // Of two with the same anchor the last one written counts: the first page that has it, before any renamed heading.
    const all = [...renamed, ...others.reverse()].filter(([anchor]) => !here.has(anchor));
    if (all.length > 0) moved[chapter] = Object.fromEntries(all);
  }
  return moved;
}

/** Where each step is today, or the one that has replaced it. An id is unique in the book, so this holds for every page. */
export function stepAddresses({
  chapters,
  manifest: { retired = {} },
}: Pick<CompiledBook, 'chapters' | 'manifest'>): Record<string, string> {
  const steps = chapters.flatMap(page => page.steps);
  const today = Object.fromEntries(steps.map(({ id, page }) => [id, `${page}/#step-${id}`]));
  const former = Object.entries(retired).flatMap(([id, successor]) =>
    today[successor] ? [[id, today[successor]]] : [],
  );
  return { ...Object.fromEntries(former), ...today };
}
