/** What can be named where steps are meant: a step, a page, a chapter or a part. */
import type { Manifest, Step } from './manifest.ts';

type Contents = Pick<Manifest, 'parts' | 'chapters' | 'steps'>;

export const namesIn = ({ parts, chapters, steps }: Contents): string[] => [
  ...new Set([
    ...parts.map(part => part.slug),
    ...chapters.flatMap(chapter => chapter.pages.map(page => page.slug)),
    ...steps.map(step => step.id),
  ]),
];

/** Whether a step is among what is named; nothing named is the whole book. */
export function isNamed({ chapters }: Contents, names: readonly string[]): (step: Step) => boolean {
  const among = new Set(names);
  const partOf = new Map(chapters.map(({ slug, part }) => [slug, part]));
  return ({ id, page, chapter }) =>
    among.size === 0 || [id, page, chapter, partOf.get(chapter) ?? ''].some(name => among.has(name));
}
