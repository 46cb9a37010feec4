/** How far the reader has come in each chapter. */

import type { Book } from '../cells/subjects.ts';
import type { Core } from '../core.ts';

/**
 * The steps up to the last one of each chapter that was ever done. A chapter that was finished under the plan `before`
 * also counts with the steps at its end for which that plan had no machine.
 */
export function reachedSteps({ book, history }: Pick<Core, 'book' | 'history'>, before: Book): Set<string> {
  const wasDone = (id: string) =>
    book.subjects(id).some(subject => history.firstProof(id, subject) !== undefined);
  const applied = (id: string) => before.subjects(id).length > 0;
  const wasRequired = (id: string) => applied(id) && book.step(id)!.kind === 'step' && !book.step(id)!.drill;
  return new Set(
    book.manifest.chapters.flatMap(({ steps }) => {
      const next = steps.findLastIndex(wasDone) + 1;
      const [passed, ahead] = [steps.slice(0, next), steps.slice(next)];
      const isFinished = passed.some(applied) && !ahead.some(wasRequired);
      return isFinished ? [...passed, ...ahead.filter(id => !applied(id))] : passed;
    }),
  );
}
