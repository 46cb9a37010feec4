/**
 * Links into a released edition keep working when a heading is renamed or its text moves to another page.
 * `content/released.json` lists every anchor that a released page had, with its place today.
 */

import { join } from 'node:path';
import { z } from 'zod';
import { readJson } from '../../base/json-file.ts';
import type { CompiledBook } from '../../runner/book/compile.ts';

/** By page: anchor → `one-machine/ceph-monitor/#start-the-monitor`, below the book's base. */
export type MovedAnchors = Record<string, Record<string, string>>;

/** By page and anchor: `true` while the page has it, or else `#anchor`, `part/page/`, `part/page/#anchor`, or a step's id. */
export type Released = Record<string, Record<string, string | true>>;

type Book = Pick<CompiledBook, 'chapters' | 'manifest'>;

export function readReleased(folder: string): Released {
  const file = join(folder, 'content', 'released.json');
  const schema = z.record(z.string(), z.record(z.string(), z.union([z.string(), z.literal(true)])));
  return readJson(file, schema, 'correct it, or restore it from Git') ?? {};
}

/** `lost` has the released addresses that lead nowhere. */
export function movedAnchors(book: Book, released: Released): { moved: MovedAnchors; lost: string[] } {
  const steps = stepAddresses(book);
  const today = new Set(
    book.chapters.flatMap(({ page, parsed }) => [
      `${page.slug}/`,
      ...[...parsed.headings.map(({ anchor }) => anchor), ...parsed.ids].map(id => `${page.slug}/#${id}`),
    ]),
  );
  const addressOf = (page: string, place: string): string | undefined => {
    const address = place.startsWith('#') ? `${page}/${place}` : place;
    return today.has(address) ? address : steps[place];
  };
  const moved: MovedAnchors = {};
  const lost: string[] = [];
  for (const [page, anchors] of Object.entries(released))
    for (const [anchor, place] of Object.entries(anchors)) {
      if (today.has(`${page}/#${anchor}`)) continue;
      const address = place !== true && today.has(`${page}/`) && addressOf(page, place);
      if (address) moved[page] = { ...moved[page], [anchor]: address };
      else lost.push(`/${page}/#${anchor}`);
    }
  // A chapter's first page also answers for its other pages.
  for (const { slug, pages } of book.manifest.chapters)
    for (const other of pages.slice(1)) {
      const own = [...today].filter(address => address.startsWith(`${other.slug}/#`));
      const anchors = Object.fromEntries(own.map(address => [address.split('#')[1], address]));
      moved[slug] = { ...moved[other.slug], ...anchors, ...moved[slug] };
    }
  return { moved, lost };
}

/** Where each step is today. An id is unique in the book, so this holds for every page. */
export function stepAddresses({ chapters }: Book): Record<string, string> {
  const steps = chapters.flatMap(page => page.steps);
  return Object.fromEntries(steps.map(({ id, page }) => [id, `${page}/#step-${id}`]));
}
