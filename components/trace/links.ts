/** Where the book builds each component of a trace. */
import { outline, steps } from 'virtual:book';
import { merge } from '../../cluster/observe/trace/merge.ts';
import type { StepLinks } from '../browser/trace/card.ts';
import { RECORDINGS } from './recordings.ts';

const base = import.meta.env.BASE_URL.replace(/\/$/, '');

export function stepLinks(): StepLinks {
  const pages = outline.parts.flatMap(part => part.chapters.flatMap(chapter => [chapter, ...chapter.pages]));
  return Object.fromEntries(
    merge(RECORDINGS.apply).events.flatMap(({ step }) => {
      const page = pages.find(({ slug }) => steps[step]?.startsWith(`${slug}/#`));
      return page ? [[step, { href: `${base}/${steps[step]}`, title: page.title }]] : [];
    }),
  );
}
