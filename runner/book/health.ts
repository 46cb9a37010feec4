/** The book's health tests: fences with `health="SERVICE…"`, which the engine runs before and after a turn. */
import type { CompiledChapter } from './chapter.ts';
import type { HealthTest } from './manifest.ts';
import { parseMeta } from './meta.ts';

export const healthTestsIn = (pages: readonly CompiledChapter[]): HealthTest[] =>
  pages
    .flatMap(({ parsed }) => parsed.fences)
    .flatMap(({ meta, text, place }) => {
      const [first] = parseMeta(meta).attributes;
      if (first?.name !== 'health') return [];
      return [{ services: first.value === true ? [] : first.value.trim().split(/\s+/), text, place }];
    });
