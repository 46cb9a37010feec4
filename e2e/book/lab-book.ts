/**
 * The book on a machine of the lab, then once more. A chapter for which nothing has changed since an earlier run is
 * restored and not run; the one in which the machine restarts and loses its power is run each time, so that steps are
 * run by the program as it is now. What was run is run once more, and must change nothing. With `--full` the whole is run,
 * from an empty disk.
 */
import { join } from 'node:path';
import { setInPlan } from '../../cluster/plan/edit.ts';
import { SYSTEM_DISK } from '../../cluster/plan/plan.ts';
import { compileBook } from '../../runner/book/compile.ts';
import type { Manifest } from '../../runner/book/manifest.ts';
import { CHECKOUT, statePaths } from '../../runner/state.ts';
import { NFS } from '../harness/packages.ts';
import { type Counts, type Suite, type SuiteContext, sumOf } from '../harness/suite.ts';
import { searchSecrets, watchMachine } from '../secrets/after-run.ts';
import { inLab } from './book-lab.ts';
import { firstRun, runBook, succeeds, untilFailure } from './book-run.ts';
import { countControls } from './cis.ts';
import { plantedIsFound, unexplained } from './explained.ts';
import { inFreshLab } from './fresh-lab.ts';
import { measuredIn } from './measured.ts';
import { countStrayPackets, podsMountNas, strayPackets } from './outside.ts';
import { stoppedServicesReturn, tracesWork } from './trace.ts';
import { holds } from './trial.ts';

/** The chapter in which everything is built, which takes most of an hour where nothing is cached. */
const BUILDS = 'one-machine/prerequisites';

/** Steps after which all that was done must hold, if all is asked for: the machine has restarted, the power was cut. */
const DISTURBED = ['proof-numbers-after-reboot', 'proof-numbers-after-cut'];

/** An alternative that a run of the whole does not choose: its program takes nine minutes to build. */
const CONFORMANCE = ['proof-conformance', 'proof-conformance-end'];

export const labBookSuite: Suite = {
  name: 'lab-book',
  scope: 'book',
  minutes: 60,
  needs: NFS,
  about:
    'the book on a lab machine to its end, with --prove, then --twice; what nothing has changed for is restored',
  run: inLab(context => inFreshLab('lab-book', context, state => bookInLab(state, context))),
};

export const oneMachineSuite: Suite = {
  ...labBookSuite,
  name: 'one-machine',
  scope: 'full',
  minutes: 90,
  about:
    "lab-book on one empty disk, with every check after the reboot and the power cut, Kubernetes' own tests, the CIS benchmark, and the secrets",
  run: inLab(context =>
    inFreshLab('one-machine', context, state =>
      untilFailure([
        () => useOneDisk(state, context.signal),
        () => bookInLab(state, { ...context, full: true, fresh: true }),
      ]),
    ),
  ),
};

/** The other suites with one machine give it two disks. */
function useOneDisk(state: string, signal: AbortSignal): Promise<Counts> {
  setInPlan(statePaths(state).plan, ['machines', 0, 'data'], [SYSTEM_DISK]);
  return succeeds(state, ['lab', 'up', '--closed', '--no-power'], signal);
}

/** The lab writes the plan, so the run that proves begins below the step that would have written it. */
async function bookInLab(state: string, context: SuiteContext): Promise<Counts> {
  const { signal, output } = context;
  const { chapters } = await compileBook(CHECKOUT);
  const built = chapters.find(({ slug }) => slug === BUILDS)!.steps.at(-1)!;
  const before = sumOf(
    await runBook(state, ['--to', 'plan'], signal),
    await runBook(state, ['--from', 'plan-show', '--to', built, '--prove'], signal),
  );
  if (before.failed > 0) return before;
  const record = join(output, 'record.json');
  return sumOf(before, await wholeBook(state, record, context));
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
  { signal, fresh, full }: SuiteContext,
): Promise<{ counts: Counts; begun: string | undefined }> {
  const { steps } = await compileBook(CHECKOUT);
  const counts: Counts[] = [];
  let begun: string | undefined;
  let from = steps[steps.findLastIndex(({ chapter }) => chapter === BUILDS) + 1]!.id;
  for (const to of ends) {
    if (fresh && counts.length > 0) counts.push(await succeeds(state, ['check'], signal));
    if (sumOf(...counts).failed > 0) break;
    await countStrayPackets(state, signal);
    const upTo = to === undefined ? [] : ['--to', to];
    const checkpoints = [...(fresh ? ['--fresh'] : []), ...(full ? ['--no-save'] : [])];
    counts.push(
      await runBook(state, ['--from', from, ...upTo, '--prove', '--destroy', 'n1', ...checkpoints], signal),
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
  const { signal, full } = context;
  const paths = statePaths(state);
  const watch = full ? watchMachine(paths) : undefined;
  try {
    const ends = full ? DISTURBED : [beforeTheCut(await compileBook(CHECKOUT))];
    const { counts: proven, begun } = await prove(state, record, [...ends, undefined], context);
    process.stdout.write(measuredIn(record));
    process.stdout.write(`\nTo show this run in the book: kfs record accept ${record}\n`);
    if (proven.failed > 0) return proven;
    const from = begun === undefined ? [] : ['--from', begun];
    const again = sumOf(
      proven,
      await runBook(state, [...from, '--twice', ...(full ? ['--no-save'] : [])], signal),
      await holds('every file, port, and unit has a reason', signal, () => unexplained(state, signal)),
      await holds('kfs explain finds what is planted', signal, () => plantedIsFound(state, signal)),
      await holds('pods mount a NAS', signal, () => podsMountNas(state, signal)),
      await holds('no packet for the cluster has left it', signal, () => strayPackets(state, signal)),
      await tracesWork(state, signal),
      await stoppedServicesReturn(state, signal),
    );
    if (!watch) return again;
    const controls = await countControls(state);
    const conformance = await runBook(state, [...CONFORMANCE, '--force'], signal);
    process.stdout.write('\nsecrets, after all that\n');
    return sumOf(again, conformance, controls, await searchSecrets(paths, watch, [record]));
  } finally {
    await watch?.end();
  }
}
