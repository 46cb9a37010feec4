/** Which steps of the book a selection names, whatever their state. Only a route depends on the plan. */

import { KfsError } from '../../../base/errors.ts';
import type { Manifest, Step } from '../../book/manifest.ts';
import { isNamed } from '../../book/named.ts';
import type { Plan } from '../../plan.ts';
import type { Selection } from '../runner.ts';
import { stepsOfRoute } from './route-steps.ts';

/** In the book's order. Throws step-unknown for a name that the book does not have. */
export function chosenSteps(
  manifest: Manifest,
  { what, from, to, route }: Selection,
  plan: Plan | null = null,
): Step[] {
  const { steps } = manifest;
  for (const name of what) spanOf(manifest, name);
  const begin = from === undefined ? undefined : spanOf(manifest, from);
  const end = to === undefined ? undefined : spanOf(manifest, to);
  if (begin && end && begin.first >= end.next && (begin.next > begin.first || end.next > end.first)) {
    throw new KfsError('usage', `${from} comes after ${to} in the book, so there are no steps between them`, {
      next: `write \`--from ${to} --to ${from}\``,
    });
  }
  return steps
    .slice(begin?.first, end?.next)
    .filter(isNamed(manifest, what))
    .filter(isNamed(manifest, route === undefined ? [] : stepsOfRoute(manifest, route, plan)));
}

interface Span {
  first: number;
  /** Just after the last; the same as `first` for a page without steps. */
  next: number;
}

/** Where the steps of a name are among all steps: of a step, a page, a chapter or a part. */
function spanOf(manifest: Manifest, name: string): Span {
  const { steps, parts } = manifest;
  const at = steps.findIndex(({ id }) => id === name);
  if (at >= 0) return { first: at, next: at + 1 };
  const pages = manifest.chapters.flatMap(({ slug: chapter, part, pages }) =>
    pages.map(({ slug }) => ({ slug, chapter, part })),
  );
  const part = parts.findIndex(({ slug }) => slug === name);
  const isOwn = (page: (typeof pages)[number]) =>
    part >= 0 ? page.part === name : page.chapter === name || page.slug === name;
  const own = pages.filter(isOwn);
  if (part < 0 && own.length === 0)
    throw new KfsError('step-unknown', `the book has no step, page, chapter, or part named ${name}`);
  const later = parts.slice(part).map(({ slug }) => slug);
  const before = own[0]
    ? pages.slice(0, pages.indexOf(own[0]))
    : pages.filter(page => !later.includes(page.part));
  const count = (of: typeof pages) => {
    const slugs = new Set(of.map(({ slug }) => slug));
    return steps.filter(({ page }) => slugs.has(page)).length;
  };
  return { first: count(before), next: count(before) + count(own) };
}
