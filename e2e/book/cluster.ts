/** A cluster of one machine, as the book makes it, for suites that go on from there. */
import type { Counts, Suite, SuiteContext } from '../harness/suite.ts';
import { inLab } from './book-lab.ts';
import { runBook, untilFailure } from './book-run.ts';
import { inFreshLab } from './fresh-lab.ts';

/** The chapter with which the book on one machine ends. */
const ONE_MACHINE = 'one-machine/proof';

/** Ends with the first of the steps in which something fails. */
export const onCluster = (
  name: string,
  steps: (state: string, context: SuiteContext) => (() => Promise<Counts>)[],
  builtTo = ONE_MACHINE,
): Suite['run'] =>
  inLab(context => {
    const { signal } = context;
    return inFreshLab(name, context, async state => {
      // What is named would be run in any case; between two steps, what is kept is restored.
      return untilFailure([
        () => runBook(state, ['--to', 'plan'], signal),
        () => runBook(state, ['--from', 'plan-show', '--to', builtTo, '--prove', '--destroy', 'n1'], signal),
        ...steps(state, context),
      ]);
    });
  });
