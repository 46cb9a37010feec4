/**
 * The book on a machine of the lab, then once more. A chapter for which nothing has changed since an earlier run is
 * restored and not run; the one in which the machine restarts and loses its power is run each time, so that steps are
 * run by the program as it is now. What was run is run once more, and must change nothing. With `--full` the whole is run,
 * from an empty disk.
 */
import { join } from 'node:path';
import { compileBook } from '../../runner/book/compile.ts';
import type { Manifest } from '../../runner/book/manifest.ts';
import { CHECKOUT, statePaths } from '../../runner/state.ts';
import type { Counts, Suite, SuiteContext } from '../harness/suite.ts';
import { searchSecrets, watchMachine } from '../secrets/after-run.ts';
import { inLab } from './book-lab.ts';
import { firstRun, runBook, succeeds, sumOf } from './book-run.ts';
import { countControls } from './cis.ts';
import { inFreshLab } from './fresh-lab.ts';
import { measuredIn } from './measured.ts';

/** Minutes that a run of the whole takes on two cores once the software is built, other suites beside it. */
const MINUTES = { prove: 31, twice: 12, after: 12, short: 7 };

/** The chapter in which everything is built, which takes most of an hour where nothing is cached. */
const BUILDS = 'one-machine/prerequisites';

/** Where there is no time for the whole: to the end of etcd, and as far once more. */
const SHORT = 'etcd-reboot';

/** Steps after which all that was done must hold, if all is asked for: the machine has restarted, the power was cut. */
const DISTURBED = ['proof-numbers-after-reboot', 'proof-numbers-after-cut'];

/** An alternative that a run of the whole does not choose: its program takes nine minutes to build. */
const CONFORMANCE = 'proof-conformance';

export const labBookSuite: Suite = {
  name: 'lab-book',
  beside: true,
  about:
    "the book on a lab machine to its end, with --prove, then --twice; what nothing has changed for is restored (--full: from an empty disk, every check after the reboot and the power cut, then Kubernetes' own tests, the CIS benchmark, the secrets)",
  run: inLab(context => inFreshLab('lab-book', context, state => bookInLab(state, context))),
};

/** The lab writes the plan, so the run that proves begins below the step that would have written it. */
async function bookInLab(state: string, context: SuiteContext): Promise<Counts> {
  const { signal, output, fits } = context;
  const { chapters } = await compileBook(CHECKOUT);
  const built = chapters.find(({ slug }) => slug === BUILDS)!.steps.at(-1)!;
  const before = sumOf(
    await runBook(state, ['--to', 'plan'], signal),
    await runBook(state, ['--from', 'plan-show', '--to', built, '--prove'], signal),
  );
  if (before.failed > 0) return before;
  const record = join(output, 'record.json');
  if (fits(MINUTES.prove)) return sumOf(before, await wholeBook(state, record, context));
  if (!fits(MINUTES.short)) return sumOf(before, late('the book after the software'));
  const { counts: short } = await prove(state, record, [SHORT], context);
  if (short.failed > 0) return sumOf(before, short);
  return sumOf(
    before,
    short,
    await runBook(state, ['--to', SHORT, '--twice'], signal),
    late(`the book after ${SHORT}`),
  );
}

/**
 * Runs the book below the software with --prove, up to each of these steps in turn, and records it; `undefined` is the end
 * of the book. With `fresh` nothing is restored, and between two of them all checks of what was done must hold. `begun` is
 * the first step that was not restored.
 */
async function prove(
  state: string,
  record: string,
  ends: (string | undefined)[],
  { signal, fresh }: SuiteContext,
): Promise<{ counts: Counts; begun: string | undefined }> {
  const { steps } = await compileBook(CHECKOUT);
  const counts: Counts[] = [];
  let begun: string | undefined;
  let from = steps[steps.findLastIndex(({ chapter }) => chapter === BUILDS) + 1]!.id;
  for (const to of ends) {
    if (fresh && counts.length > 0) counts.push(await succeeds(state, ['check'], signal));
    if (sumOf(...counts).failed > 0) break;
    const upTo = to === undefined ? [] : ['--to', to];
    const beginning = fresh ? ['--fresh'] : [];
    counts.push(
      await runBook(state, ['--from', from, ...upTo, '--prove', '--destroy', 'n1', ...beginning], signal),
    );
    begun ??= firstRun(state);
    from = steps[steps.findIndex(({ id }) => id === to) + 1]!.id;
  }
  return { counts: sumOf(...counts, await succeeds(state, ['record', 'write', record], signal)), begun };
}

/** The last step before the chapter that is run each time. */
function beforeTheCut({ steps }: Manifest): string {
  const { chapter } = steps.find(({ id }) => id === DISTURBED.at(-1))!;
  return steps[steps.findIndex(step => step.chapter === chapter) - 1]!.id;
}

async function wholeBook(state: string, record: string, context: SuiteContext): Promise<Counts> {
  const { signal, full, fits } = context;
  const paths = statePaths(state);
  const watch = full ? watchMachine(paths) : undefined;
  try {
    const ends = full ? DISTURBED : [beforeTheCut(await compileBook(CHECKOUT))];
    const { counts: proven, begun } = await prove(state, record, [...ends, undefined], context);
    process.stdout.write(measuredIn(record));
    if (proven.failed > 0) return proven;
    if (!fits(MINUTES.twice)) return sumOf(proven, late('the same once more'));
    const from = begun === undefined ? [] : ['--from', begun];
    const again = sumOf(proven, await runBook(state, [...from, '--twice'], signal));
    if (!watch) return again;
    if (!fits(MINUTES.after)) return sumOf(again, late('conformance, the benchmark and the search'));
    const controls = await countControls(state);
    const conformance = await runBook(state, [CONFORMANCE], signal);
    process.stdout.write('\nsecrets, after all that\n');
    return sumOf(again, conformance, controls, await searchSecrets(paths, watch, [record]));
  } finally {
    await watch?.end();
  }
}

function late(what: string): Counts {
  process.stdout.write(`\nskipped: ${what}: it wouldn't finish in time\n`);
  return { passed: 0, failed: 0, skipped: 1 };
}
