/** `included` in `book.yaml`: steps that are printed on one page, and run as a part of another. */
import type { CompiledChapter } from './chapter.ts';
import type { Outline } from './outline.ts';

export function withIncluded(outline: Outline, compiled: CompiledChapter[]): CompiledChapter[] {
  const { included } = outline.settings;
  const ids = compiled.flatMap(({ page }) => included[page.slug] ?? []);
  const moved = compiled.flatMap(({ steps }) => steps).filter(({ id }) => ids.includes(id));
  const chapterOf = (page: string) =>
    outline.parts
      .flatMap(({ chapters }) => chapters)
      .find(({ pages }) => pages.some(({ slug }) => slug === page))?.slug ?? page;
  return compiled.map(one => {
    const page = one.page.slug;
    const steps = [
      ...one.steps.filter(step => !moved.includes(step)),
      ...moved
        .filter(({ id }) => included[page]?.includes(id))
        .map(step => ({ ...step, page, chapter: chapterOf(page) })),
    ];
    return { ...one, steps, page: { ...one.page, steps: steps.map(({ id }) => id) } };
  });
}
