/** Starlight's sidebar decides only previous and next: the written pages in reading order. */
import type { StarlightUserConfig } from '@astrojs/starlight/types';
import type { ShownOutline } from './outline.ts';

export function sidebarOf(outline: ShownOutline, withOutlinePage: boolean): StarlightUserConfig['sidebar'] {
  const pages = outline.parts
    .flatMap(part => part.chapters.filter(chapter => chapter.written))
    .flatMap(chapter => [chapter, ...chapter.pages.filter(page => page.written)])
    .map(({ slug, title }) => ({ slug, label: title }));
  return withOutlinePage ? [{ slug: 'outline', label: 'The whole book' }, ...pages] : pages;
}
