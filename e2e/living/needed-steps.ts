/** The steps that build a cluster, without the book's lessons and drills, which would take another hour. */
import { compileBook } from '../../runner/book/compile.ts';
import type { Step } from '../../runner/book/manifest.ts';
import { CHECKOUT } from '../../runner/state.ts';

/** The one page whose drills count as needed. */
export const LEDGERS = 'many-machines/scale-out-ledger';

/** The lab's choices among alternatives. */
const CHOSEN = ['software-build', 'trust-copies-rehearsed'];
const LEFT_OUT = /proof-(conformance|recovery|first-week)$/;

function isNeeded({ id, kind, page, either, drill, example, lesson, migrates, reboots }: Step): boolean {
  if (either !== undefined) return CHOSEN.includes(id);
  const isLesson = kind === 'show' || lesson || reboots || (example && kind === 'event');
  return !isLesson && !migrates && !LEFT_OUT.test(page) && (!drill || page === LEDGERS);
}

/** Their ids, from the book's first page to the end of this one. */
export async function neededUpTo(last: string): Promise<string[]> {
  const { steps } = await compileBook(CHECKOUT);
  return steps
    .slice(0, steps.findLastIndex(({ page }) => page === last) + 1)
    .filter(isNeeded)
    .map(({ id }) => id);
}
