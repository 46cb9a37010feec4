/** `equivalent` in a page's frontmatter: a step's former digest, with the one that does the same wherever the former could run. */
import type { CompiledChapter } from './chapter.ts';
import type { Finding } from './finding.ts';

const pairsIn = ({ parsed }: CompiledChapter): [string, string][] =>
  Object.entries(parsed.front.equivalent ?? {}).map(([former, present]) => [former, String(present)]);

export const equivalentsIn = (pages: readonly CompiledChapter[]): Record<string, string> =>
  Object.fromEntries(pages.flatMap(pairsIn));

export function equivalentFindings(pages: readonly CompiledChapter[]): Finding[] {
  const digests = new Set(pages.flatMap(({ steps }) => steps.map(({ digest }) => digest)));
  return pages.flatMap(page =>
    pairsIn(page).flatMap(([former, present]) => {
      const isDigest = /^[0-9a-f]{64}$/.test(former);
      if (isDigest && digests.has(present)) return [];
      const { file, lines } = page.parsed;
      return {
        place: { file, line: lines.findIndex(line => line.includes(`${former}:`)) + 1 || 1, column: 1 },
        rule: 'equivalent',
        what: isDigest ? 'no step has the second of these digests' : `\`${former}\` isn't a digest`,
        why: "the entry wouldn't do what it says",
        mend: isDigest ? 'if the step has changed again, remove this line' : 'write all 64 hex digits',
      };
    }),
  );
}
