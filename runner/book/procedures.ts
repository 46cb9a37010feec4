/** `procedures` in `book.yaml`: the steps that a command runs, in its own order. */
import type { Finding } from './finding.ts';
import type { WrittenHooks } from './hooks.ts';
import type { Step } from './manifest.ts';

const listOf = (written: unknown): string[] => [written].flat().map(String);

const unknownIn = (written: unknown, steps: readonly Step[]): string[] =>
  listOf(written).filter(id => !steps.some(step => step.id === id));

/** A procedure with an unknown step is left out, so that no command runs a part of it. */
export const proceduresOf = (written: WrittenHooks, steps: readonly Step[]): Record<string, string[]> =>
  Object.fromEntries(
    Object.entries(written.steps)
      .filter(([, ids]) => unknownIn(ids, steps).length === 0)
      .map(([name, ids]) => [name, listOf(ids)]),
  );

export function procedureFindings(written: WrittenHooks | undefined, steps: readonly Step[]): Finding[] {
  if (!written) return [];
  return Object.entries(written.steps).flatMap(([name, ids]) =>
    unknownIn(ids, steps).map(id => ({
      place: written.place,
      rule: 'hooks',
      what: `the procedure \`${name}\` names \`${id}\`, which is no step`,
      why: 'its command would refuse to run',
      mend: 'list ids of steps of this book',
    })),
  );
}
