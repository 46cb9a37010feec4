/** `included` in `book.yaml`: steps that are printed on one page, and run as a part of another. */
import type { CompiledChapter } from './chapter.ts';
import type { Finding } from './finding.ts';
import type { Step } from './manifest.ts';
import type { Outline } from './outline.ts';

export function withIncluded(outline: Outline, compiled: CompiledChapter[]): CompiledChapter[] {
  const included = outline.included?.steps ?? {};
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

/** `steps` are those of the manifest, which have moved already. */
export function includedFindings({ included }: Outline, steps: readonly Step[]): Finding[] {
  if (!included) return [];
  return Object.entries(included.steps).flatMap(([page, ids]) =>
    [ids]
      .flat()
      .filter(id => !steps.some(step => step.id === id && step.page === page))
      .map(id => ({
        place: included.place,
        rule: 'hooks',
        what: steps.some(step => step.id === id)
          ? `\`included\` names \`${page}\`, which is no page`
          : `\`included\` names \`${id}\`, which is no step`,
        why: 'the step would run where it is printed',
        mend: 'write PART/PAGE: [STEP, …]',
      })),
  );
}
